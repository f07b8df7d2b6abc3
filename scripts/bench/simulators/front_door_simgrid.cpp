/* The front-door workload in SimGrid: visitors, a round-robin balancer and single-core servers.
 *
 * Simpler than the lab: no messages, no timeouts, no health checks, no log.
 * Prints how many visitors were answered, and the processor time in seconds.
 * Run it as: front_door_simgrid SERVERS VISITORS RATE_PER_SECOND --cfg=contexts/stack-size:16 */
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <random>
#include <simgrid/s4u.hpp>
#include <vector>

namespace sg4 = simgrid::s4u;

static std::mt19937_64 generator(1);
static std::vector<sg4::SemaphorePtr> servers;
static size_t turn = 0;
static long answered = 0;

static double uniform(double from, double width)
{
  return from + std::uniform_real_distribution<double>(0, width)(generator);
}

static double exponential(double mean)
{
  return std::exponential_distribution<double>(1 / mean)(generator);
}

static void visit()
{
  sg4::this_actor::sleep_for(uniform(0.020, 0.005));
  turn = (turn + 1) % servers.size();
  const sg4::SemaphorePtr server = servers[turn];
  sg4::this_actor::sleep_for(uniform(0.001, 0.0002));
  server->acquire();
  sg4::this_actor::sleep_for(exponential(0.004));
  server->release();
  sg4::this_actor::sleep_for(uniform(0.001, 0.0002));
  sg4::this_actor::sleep_for(uniform(0.020, 0.005));
  answered++;
}

int main(int argc, char** argv)
{
  sg4::Engine engine(&argc, argv);
  const int serverCount = std::atoi(argv[1]);
  const long visitors = std::atol(argv[2]);
  const double rate = std::atof(argv[3]);
  for (int i = 0; i < serverCount; i++)
    servers.push_back(sg4::Semaphore::create(1));
  sg4::NetZone* zone = sg4::create_full_zone("zone");
  sg4::Host* host = zone->create_host("host", 1e9);
  zone->seal();
  sg4::Actor::create("crowd", host, [host, visitors, rate]() {
    for (long i = 0; i < visitors; i++) {
      sg4::this_actor::sleep_for(exponential(1 / rate));
      sg4::Actor::create("visitor", host, visit);
    }
  });
  engine.run();
  std::printf("%ld %f\n", answered, double(std::clock()) / CLOCKS_PER_SEC);
}
