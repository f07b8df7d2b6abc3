"""The front-door workload in SimPy 2: visitors, a round-robin balancer and single-core servers.

Simpler than the lab: no messages, no timeouts, no health checks, no log.
Prints how many visitors were answered, and the processor time in seconds.
Run it as: front_door_simpy.py SERVERS VISITORS RATE_PER_SECOND
"""
import sys
import time
from random import Random

from SimPy.Simulation import Process, Resource, Simulation, hold, release, request

random = Random(1)


class Visitor(Process):
    def visit(self, balancer):
        yield hold, self, 0.020 + random.uniform(0, 0.005)
        server = balancer.next()
        yield hold, self, 0.001 + random.uniform(0, 0.0002)
        yield request, self, server
        yield hold, self, random.expovariate(1 / 0.004)
        yield release, self, server
        yield hold, self, 0.001 + random.uniform(0, 0.0002)
        yield hold, self, 0.020 + random.uniform(0, 0.005)
        balancer.answered += 1


class Balancer:
    def __init__(self, servers):
        self.servers = servers
        self.turn = 0
        self.answered = 0

    def next(self):
        self.turn = (self.turn + 1) % len(self.servers)
        return self.servers[self.turn]


class Crowd(Process):
    def arrive(self, balancer, visitors, rate):
        for _ in range(visitors):
            yield hold, self, random.expovariate(rate)
            visitor = Visitor(sim=self.sim)
            self.sim.activate(visitor, visitor.visit(balancer))


servers, visitors, rate = (int(word) for word in sys.argv[1:4])
simulation = Simulation()
balancer = Balancer([Resource(capacity=1, sim=simulation) for _ in range(servers)])
crowd = Crowd(sim=simulation)
simulation.activate(crowd, crowd.arrive(balancer, visitors, rate))
simulation.simulate(until=1e9)
print(balancer.answered, time.process_time())
