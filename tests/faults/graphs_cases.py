# SPDX-License-Identifier: Apache-2.0
"""The graphs of the trial. m1 leads when the members die and the links are cut."""
import itertools
import random
from typing import NamedTuple

SEEDED_CASES = 30


class Graph(NamedTuple):
    names: tuple
    dead: tuple
    cut: tuple  # sorted pairs of living members
    miscounted: tuple = ()  # two followers whose link works, although each counts the other as lost
    hanging: str = ""  # the member whose disk hangs
    file: str = ""  # what it waits for: "wal" or "db"

    def __str__(self):
        cut = " ".join("-".join(link) for link in self.cut)
        miscounted = f", counted as lost: {'-'.join(self.miscounted)}" if self.miscounted else ""
        hanging = f", the {self.file} of {self.hanging} hangs" if self.hanging else ""
        return f"{len(self.names)} members, dead: {' '.join(self.dead) or 'none'}, cut: {cut or 'none'}{miscounted}{hanging}"

    def linked(self, one, other):
        return not {one, other} & set(self.dead) and tuple(sorted((one, other))) not in self.cut

    def has_hub(self, stopped=None, removed=None):
        """The plain model: some running voter is linked to enough running voters to make a majority with itself."""
        voters = [name for name in self.names if name != removed]
        running = [name for name in voters if name != stopped and name not in self.dead
                   and (name, self.file) != (self.hanging, "wal")]
        return any(self.has_majority(hub, running, len(voters)) for hub in running)

    def has_majority(self, hub, running, voters):
        return 2 * sum(self.linked(hub, other) for other in running) > voters

    def shape(self):
        """Equal for graphs that differ only in the names of the followers."""
        def renamed(followers):
            new = dict(zip(self.names, (self.names[0], *followers)))
            return (tuple(sorted(new[name] for name in self.dead)),
                    tuple(sorted(tuple(sorted(new[end] for end in link)) for link in self.cut)))

        return min(map(renamed, itertools.permutations(self.names[1:])))


def names_of(size):
    return tuple(f"m{number + 1}" for number in range(size))


def links_between(names, dead=()):
    return list(itertools.combinations([name for name in names if name not in dead], 2))


def subsets(items):
    return [subset for size in range(len(items) + 1) for subset in itertools.combinations(items, size)]


def graphs_of_three():
    """Without the one in which all are dead, where there is nobody to ask."""
    names, distinct = names_of(3), {}
    for dead in subsets(names)[:-1]:
        for cut in subsets(links_between(names, dead)):
            graph = Graph(names, dead, cut)
            distinct.setdefault(graph.shape(), graph)
    return list(distinct.values())


def five_with_only(links):
    names = names_of(5)
    return Graph(names, (), tuple(link for link in links_between(names) if "-".join(link) not in links.split()))


CHOSEN_GRAPHS = [
    five_with_only("m1-m2 m1-m3 m2-m5 m3-m5 m4-m5"),  # only m5 could follow m1, but its log is stale
    five_with_only("m1-m2 m2-m3 m2-m4 m2-m5"),  # the leader keeps a single link, which leads to the only hub
    five_with_only("m1-m2 m2-m3 m3-m4 m4-m5 m1-m5"),  # a ring, in which everyone could lead
]

MISCOUNTED_GRAPHS = [
    Graph(names_of(3), (), (), ("m2", "m3")),
    Graph(names_of(5), ("m2",), (("m3", "m5"),), ("m4", "m5")),  # without m1, m4 needs that link to lead
]

# The leader or a follower hangs: alone, beside a dead member, or beside a cut link.
HANGING_GRAPHS = [Graph(names_of(3), dead, cut, (), name, file) for file in ("wal", "db") for name in ("m1", "m2")
                  for dead, cut in [((), ()), (("m3",), ()), ((), (("m2", "m3"),)), ((), (("m1", "m3"),))]]


def seeded_graphs(seed):
    dice, names = random.Random(seed), names_of(5)
    distinct = {graph.shape(): graph for graph in CHOSEN_GRAPHS}
    while len(distinct) < len(CHOSEN_GRAPHS) + SEEDED_CASES:
        dead = tuple(sorted(dice.sample(names, dice.choice([0, 0, 0, 1, 1, 2]))))
        links = links_between(names, dead)
        graph = Graph(names, dead, tuple(sorted(dice.sample(links, dice.randint(0, len(links) * 2 // 3)))))
        distinct.setdefault(graph.shape(), graph)
    return list(distinct.values())[len(CHOSEN_GRAPHS):]


def cases(seed):
    return dict(enumerate(graphs_of_three() + CHOSEN_GRAPHS + seeded_graphs(seed) + MISCOUNTED_GRAPHS + HANGING_GRAPHS, 1))
