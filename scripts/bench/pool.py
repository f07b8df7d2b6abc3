"""Counts primes in 23 parts of equal cost. Usage: python pool.py WORKERS NUMBERS_PER_PART"""

import sys
from multiprocessing import Pool

PART_COUNT = 23
FIRST = 1_000_003


def is_prime(number: int) -> bool:
    """Tries every divisor, so that each number takes about the same time."""
    return not [divisor for divisor in range(3, int(number**0.5) + 1, 2) if number % divisor == 0]


def count_primes(numbers: range) -> int:
    return sum(map(is_prime, numbers))


if __name__ == "__main__":
    worker_count, size = map(int, sys.argv[1:])
    parts = [range(FIRST + 2 * size * part, FIRST + 2 * size * (part + 1), 2) for part in range(PART_COUNT)]
    with Pool(worker_count) as pool:
        print(sum(pool.map(count_primes, parts)), "primes")
