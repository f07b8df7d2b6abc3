/**
 * Lower bound for simulating a million visitors: an event heap, the codec and the digest in one loop, without kernel,
 * network or services. The difference from a real run is the kernel's overhead.
 */
import { DigestChain } from "../../src/core/digest.ts";
import { decode, encode } from "../../src/shared/codec.ts";

const messagesPerVisitor = 4;
const eventsPerVisitor = 12;
const recordWords = 14;

function bareLoopMs(visitors: number): number {
	const startedMs = performance.now();
	const chain = new DigestChain("bare");
	const heap: number[] = [];
	const words = new Int32Array(recordWords);
	const push = (value: number): void => {
		let index = heap.length;
		heap.push(value);
		while (index > 0) {
			const parent = (index - 1) >>> 1;
			if ((heap[parent] as number) <= value) break;
			heap[index] = heap[parent] as number;
			index = parent;
		}
		heap[index] = value;
	};
	const pop = (): number => {
		const top = heap[0] as number;
		const last = heap.pop() as number;
		if (heap.length > 0) {
			let index = 0;
			for (;;) {
				let child = index * 2 + 1;
				if (child >= heap.length) break;
				if (child + 1 < heap.length && (heap[child + 1] as number) < (heap[child] as number)) child++;
				if ((heap[child] as number) >= last) break;
				heap[index] = heap[child] as number;
				index = child;
			}
			heap[index] = last;
		}
		return top;
	};
	for (let i = 0; i < 1_000; i++) push(i);
	for (let visitor = 0; visitor < visitors; visitor++) {
		for (let message = 0; message < messagesPerVisitor; message++)
			decode(encode({ visitor, path: "/", workUs: message * 1_000 }));
		for (let event = 0; event < eventsPerVisitor; event++) {
			words[event % recordWords] = pop();
			push((words[event % recordWords] as number) + 1_000);
			if (chain.add(words, 0, recordWords)) chain.closeBlock();
		}
	}
	return performance.now() - startedMs;
}

bareLoopMs(50_000);
process.stdout.write(`${bareLoopMs(1_000_000)}\n`);
