/** The programs with which a student can begin on the one computer. Pure. */

export interface Example {
	readonly id: "pool" | "wordCount";
	/** The editor shows the first. */
	readonly files: readonly { readonly path: string; readonly text: string }[];
	/** Lines that create its input. */
	readonly preparation: readonly string[];
	readonly runLine: string;
}

const pool = `from multiprocessing import Pool

def is_prime(n):
    return n > 1 and all(n % d for d in range(2, int(n**0.5) + 1))

def count_primes(start):
    # One task. It runs on any free core of the cluster.
    return sum(is_prime(n) for n in range(start, start + 1000))

if __name__ == "__main__":
    limit = 240_000
    with Pool() as pool:
        counts = pool.map(count_primes, range(0, limit, 1000))
    print(sum(counts), "primes below", limit)
`;

const mapper = `# Reads one block of the text, and prints a key and a value for each word.
import sys

for line in sys.stdin:
    for word in line.lower().split():
        print(word, 1, sep="\\t")
`;

const reducer = `# Gets the mappers' lines, sorted by key, and adds up the values of each key.
import sys
from itertools import groupby

pairs = (line.split("\\t") for line in sys.stdin)
for word, group in groupby(pairs, key=lambda pair: pair[0]):
    print(word, sum(int(count) for _, count in group), sep="\\t")
`;

export const poolExample: Example = {
	id: "pool",
	files: [{ path: "primes.py", text: pool }],
	preparation: [],
	runLine: "python primes.py",
};

export const wordCountExample: Example = {
	id: "wordCount",
	files: [
		{ path: "mapper.py", text: mapper },
		{ path: "reducer.py", text: reducer },
	],
	preparation: ["lorem 192KB > lorem.txt"],
	runLine: "mapreduce mapper.py reducer.py lorem.txt",
};

export const examples: readonly Example[] = [poolExample, wordCountExample];
