# SPDX-License-Identifier: Apache-2.0
"""Draws what happens in a round, from the seed and the round's number alone."""
import random
from dataclasses import dataclass

from events import EXTERNAL_FAULTS, FAULTS, FIRST_FAULTS, HARMLESS, LINK_EVENTS

# A deck has each event once by itself, and these pairs.
PAIRS = 5 * [(FIRST_FAULTS, EXTERNAL_FAULTS)] + 2 * [(HARMLESS[1:], FAULTS)] + [(HARMLESS[1:], HARMLESS[1:])]
DIRECT_ROUNDS = len(HARMLESS) + len(FAULTS) + len(PAIRS)
# Every fifth round is behind a link. They come in this order, so that a short run has both of the link's events.
LINK_ROUNDS = [("B", "black-hole"), ("A", "network-change"), ("B", "freeze"), ("A", "nothing"),
               ("A", "black-hole"), ("B", "network-change"), ("A", "kill"), ("B", "nothing")]
LINK_PERIOD = 5
DECK_SIZE = DIRECT_ROUNDS + len(LINK_ROUNDS)


@dataclass
class Plan:
    events: list  # (name, rank of its member): 0 is the leader, 1 and 2 are the followers
    load: bool
    tls: bool
    authentication: bool
    hashes: bool
    link: str | None

    def __str__(self):
        events = " + ".join(f"{name}({'follower' if rank else 'leader'})" for name, rank in self.events)
        flags = [flag for flag in ("load", "tls", "authentication", "hashes") if getattr(self, flag)]
        return ", ".join([events, *flags, *([f"link {self.link}"] if self.link else [])])


def plan_for(names, ranks, load, tls, authentication, hashes, link=None):
    return Plan(list(zip(names, ranks)), load, tls or "expired-certificate" in names, authentication,
                hashes or "changed-value" in names, link or ("A" if set(names) & set(LINK_EVENTS) else None))


def draw_deck(chance):
    deck = [[name] for name in HARMLESS + FAULTS]
    for firsts, seconds in PAIRS:
        first = chance.choice(firsts)
        deck.append([first, chance.choice([name for name in seconds if name != first])])
    chance.shuffle(deck)
    return deck


def draw(seed, number):
    deck, position = divmod(number - 1, DECK_SIZE)
    linked = min(position // LINK_PERIOD, len(LINK_ROUNDS))  # before this round
    if position % LINK_PERIOD == LINK_PERIOD - 1 and linked < len(LINK_ROUNDS):
        link, *names = LINK_ROUNDS[linked]
        chance = random.Random(f"{seed} link round {number}")
    else:
        link, names = None, draw_deck(random.Random(f"{seed} deck {deck}"))[position - linked]
        chance = random.Random(f"{seed} round {deck * DIRECT_ROUNDS + position - linked + 1}")
    ranks = chance.sample([1, 2] if "hung-disk-follower" in names else [0, 1, 2], len(names))
    return plan_for(names, ranks, *(chance.random() < 0.5 for _ in range(4)), link)
