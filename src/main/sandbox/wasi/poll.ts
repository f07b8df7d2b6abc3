/** `poll_oneoff`, with which a module sleeps or waits for input. The layouts are those of WASI preview 1. */
import { errno } from "./guest-memory.ts";
import { descriptors, type System } from "./system.ts";
import { clockIds } from "./virtual-clocks.ts";

const subscriptionLayout = { bytes: 48, userData: 0, type: 8, subject: 16, timeout: 24, precision: 32, flags: 40 };
const eventLayout = { bytes: 32, userData: 0, error: 8, type: 10, byteCount: 16 };
const eventTypes = { clock: 0, read: 1, write: 2 } as const;
const absoluteTimeFlag = 1;
/** A module has three descriptors and two clocks to wait for. */
const subscriptionsMax = 1_024;

/** The precision that Go's runtime asks for. */
const goPrecisionNs = 1_000n;
const stackFrameBytesMax = 128;

export interface PollArguments {
	readonly subscriptionsAddress: number;
	readonly eventsAddress: number;
	readonly count: number;
	readonly resultAddress: number;
}

interface Subscription {
	readonly userData: bigint;
	readonly type: number;
	readonly error: number;
	/** On the node's monotonic clock. Infinity while waiting for input, and 0 if there is nothing to wait for. */
	readonly deadlineUs: number;
}

function readSubscription({ clocks }: System, bytes: Buffer): Subscription {
	const type = bytes.readUInt8(subscriptionLayout.type);
	const subject = bytes.readUInt32LE(subscriptionLayout.subject);
	const ready = { userData: bytes.readBigUInt64LE(subscriptionLayout.userData), type, error: 0, deadlineUs: 0 };
	switch (type) {
		case eventTypes.clock: {
			if (subject !== clockIds.wall && subject !== clockIds.monotonic) return { ...ready, error: errno.invalid };
			const isAbsolute = (bytes.readUInt16LE(subscriptionLayout.flags) & absoluteTimeFlag) !== 0;
			const originNs = (isAbsolute && clocks.read(subject)) || 0n;
			return { ...ready, deadlineUs: clocks.monoUsAfter(bytes.readBigUInt64LE(subscriptionLayout.timeout) - originNs) };
		}
		case eventTypes.read:
			return subject === descriptors.stdin
				? { ...ready, deadlineUs: Number.POSITIVE_INFINITY }
				: { ...ready, error: errno.badDescriptor };
		case eventTypes.write:
			return subject === descriptors.stdout || subject === descriptors.stderr
				? ready
				: { ...ready, error: errno.badDescriptor };
		default:
			return { ...ready, error: errno.invalid };
	}
}

/**
 * Before Go's runtime prints a panic, it sleeps so that other threads can stop. That sleep is skipped, which keeps the
 * panic in the step that caused it. It is the runtime's only poll that has all its arguments in one stack frame
 * (`usleep` in runtime/os_wasip1.go); those for the program's timers are on the heap.
 */
function isSleepOfGoRuntime(subscriptions: Buffer, poll: PollArguments): boolean {
	return (
		poll.count === 1 &&
		subscriptions.readUInt8(subscriptionLayout.type) === eventTypes.clock &&
		subscriptions.readBigUInt64LE(subscriptionLayout.precision) === goPrecisionNs &&
		Math.abs(poll.subscriptionsAddress - poll.resultAddress) < stackFrameBytesMax &&
		Math.abs(poll.eventsAddress - poll.resultAddress) < stackFrameBytesMax
	);
}

function awaitReady(system: System, subscriptions: readonly Subscription[]): readonly Subscription[] {
	const isReady = ({ deadlineUs }: Subscription): boolean =>
		deadlineUs === Number.POSITIVE_INFINITY ? system.stdin.byteCount > 0 : deadlineUs <= system.clocks.monoUs;
	const firstDeadlineUs = Math.min(...subscriptions.map(({ deadlineUs }) => deadlineUs));
	while (!subscriptions.some(isReady)) system.wait(firstDeadlineUs);
	return subscriptions.filter(isReady);
}

export function pollOnce(system: System, poll: PollArguments): number {
	const { count } = poll;
	if (count === 0 || count > subscriptionsMax) return errno.invalid;
	system.charge({ items: count });
	const input = system.memory.at(poll.subscriptionsAddress, count * subscriptionLayout.bytes);
	const output = system.memory.at(poll.eventsAddress, count * eventLayout.bytes);
	const result = system.memory.at(poll.resultAddress, 4);
	const subscriptions = Array.from({ length: count }, (_, index) =>
		readSubscription(system, input.subarray(index * subscriptionLayout.bytes)),
	);
	const ready = isSleepOfGoRuntime(input, poll) ? subscriptions : awaitReady(system, subscriptions);
	for (const [index, { userData, type, error }] of ready.entries()) {
		const event = output.subarray(index * eventLayout.bytes).fill(0, 0, eventLayout.bytes);
		event.writeBigUInt64LE(userData, eventLayout.userData);
		event.writeUInt16LE(error, eventLayout.error);
		event.writeUInt8(type, eventLayout.type);
		if (type === eventTypes.read && error === 0) event.writeUInt32LE(system.stdin.byteCount, eventLayout.byteCount);
	}
	result.writeUInt32LE(ready.length);
	return errno.success;
}
