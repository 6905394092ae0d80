# SPDX-License-Identifier: Apache-2.0
"""Draws what happens in a round, from the seed and the round's number alone."""
import random
from dataclasses import dataclass

from events import EXTERNAL_FAULTS, FAULTS, FIRST_FAULTS, HARMLESS

# A deck has each event once by itself, and these pairs.
PAIRS = 5 * [(FIRST_FAULTS, EXTERNAL_FAULTS)] + 2 * [(HARMLESS[1:], FAULTS)] + [(HARMLESS[1:], HARMLESS[1:])]
DECK_SIZE = len(HARMLESS) + len(FAULTS) + len(PAIRS)


@dataclass
class Plan:
    events: list  # (name, rank of its member): 0 is the leader, 1 and 2 are the followers
    load: bool
    tls: bool
    authentication: bool
    hashes: bool

    def __str__(self):
        events = " + ".join(f"{name}({'follower' if rank else 'leader'})" for name, rank in self.events)
        return ", ".join([events, *(flag for flag in ("load", "tls", "authentication", "hashes") if getattr(self, flag))])


def plan_for(names, ranks, load, tls, authentication, hashes):
    return Plan(list(zip(names, ranks)), load, tls or "expired-certificate" in names, authentication,
                hashes or "changed-value" in names)


def draw_deck(chance):
    deck = [[name] for name in HARMLESS + FAULTS]
    for firsts, seconds in PAIRS:
        first = chance.choice(firsts)
        deck.append([first, chance.choice([name for name in seconds if name != first])])
    chance.shuffle(deck)
    return deck


def draw(seed, number):
    deck, position = divmod(number - 1, DECK_SIZE)
    names = draw_deck(random.Random(f"{seed} deck {deck}"))[position]
    chance = random.Random(f"{seed} round {number}")
    ranks = chance.sample([1, 2] if "hung-disk-follower" in names else [0, 1, 2], len(names))
    return plan_for(names, ranks, *(chance.random() < 0.5 for _ in range(4)))
