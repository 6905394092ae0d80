# SPDX-License-Identifier: Apache-2.0
"""Draws what happens in a round, from the seed and the round's number alone."""
import random
from dataclasses import dataclass

from events import EXTERNAL_FAULTS, FAMILIES, FAULTS, FIRST_FAULTS, HARMLESS, LINK_EVENTS, NEED_TLS, OF_FOLLOWERS
from layouts import LAYOUTS

# A deck has each event once by itself, and these pairs.
PAIRS = 5 * [(FIRST_FAULTS, EXTERNAL_FAULTS)] + 2 * [(HARMLESS[1:], FAULTS)] + [(HARMLESS[1:], HARMLESS[1:])]
DIRECT_ROUNDS = len(HARMLESS) + len(FAULTS) + len(PAIRS)
# Every fifth round is behind a link. They come in this order, so that a short run has both of the link's events.
LINK_ROUNDS = [("B", "black-hole"), ("A", "network-change"), ("B", "freeze"), ("A", "nothing"),
               ("A", "black-hole"), ("B", "network-change"), ("A", "kill"), ("B", "nothing")]
LINK_PERIOD = 5
DECK_SIZE = DIRECT_ROUNDS + len(LINK_ROUNDS)
# Three of four rounds put a layout and a family of events together, and the fourth is from the deck.
LAYOUT_PAIRS = [(layout, family) for layout in LAYOUTS for family in FAMILIES]
DECK_PERIOD = 4
ALL_ROUNDS = DECK_PERIOD * DECK_SIZE
LOGINS = ["", "simple", "jwt"]


@dataclass
class Plan:
    events: list  # (name, rank of its member): 0 is the leader, 1 and 2 are the followers
    load: bool
    tls: bool
    authentication: str  # of LOGINS
    hashes: bool
    link: str | None
    layout: str = "direct"

    def __str__(self):
        events = " + ".join(f"{name}({'follower' if rank else 'leader'})" for name, rank in self.events)
        flags = [flag for flag in ("load", "tls", "hashes") if getattr(self, flag)]
        return ", ".join(filter(None, [events, self.layout, *flags, self.authentication, self.link and f"link {self.link}"]))


def plan_for(names, ranks, load, tls, authentication, hashes, link=None, layout="direct"):
    tls = tls or bool(NEED_TLS & set(names)) or LAYOUTS[layout].metrics_port
    return Plan(list(zip(names, ranks)), load, tls, authentication, hashes or "changed-value" in names,
                link or ("A" if set(names) & set(LINK_EVENTS) else None), layout)


def draw_deck(chance):
    deck = [[name] for name in HARMLESS + FAULTS]
    for firsts, seconds in PAIRS:
        first = chance.choice(firsts)
        deck.append([first, chance.choice([name for name in seconds if name != first])])
    chance.shuffle(deck)
    return deck


def draw(seed, number):
    from_deck, place = divmod(number - 1, DECK_PERIOD)
    if place == 0:
        return draw_from_deck(seed, from_deck + 1)
    turn, position = divmod(number - from_deck - 2, len(LAYOUT_PAIRS))
    layout, family = random.Random(f"{seed} layouts {turn}").sample(LAYOUT_PAIRS, len(LAYOUT_PAIRS))[position]
    chance = random.Random(f"{seed} layout round {number}")
    name = chance.choice(FAMILIES[family])
    rank = chance.choice([1, 2] if name in OF_FOLLOWERS else [0, 1, 2])
    return plan_for([name], [rank], chance.random() < 0.5, chance.random() < 0.5, chance.choice(LOGINS), False, None, layout)


def draw_from_deck(seed, number):
    deck, position = divmod(number - 1, DECK_SIZE)
    linked = min(position // LINK_PERIOD, len(LINK_ROUNDS))  # before this round
    if position % LINK_PERIOD == LINK_PERIOD - 1 and linked < len(LINK_ROUNDS):
        link, *names = LINK_ROUNDS[linked]
        chance = random.Random(f"{seed} link round {number}")
    else:
        link, names = None, draw_deck(random.Random(f"{seed} deck {deck}"))[position - linked]
        chance = random.Random(f"{seed} round {deck * DIRECT_ROUNDS + position - linked + 1}")
    ranks = chance.sample([1, 2] if OF_FOLLOWERS & set(names) else [0, 1, 2], len(names))
    load, tls, login, hashes = (chance.random() < 0.5 for _ in range(4))
    return plan_for(names, ranks, load, tls, "simple" if login else "", hashes, link)
