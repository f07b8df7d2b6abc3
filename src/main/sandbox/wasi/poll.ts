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

/** Returns NaN if the subscription is invalid. */
function readDeadlineUs({ clocks }: System, view: DataView, address: number): number {
	const subject = view.getUint32(address + subscriptionLayout.subject, true);
	switch (view.getUint8(address + subscriptionLayout.type)) {
		case eventTypes.clock: {
			if (subject !== clockIds.wall && subject !== clockIds.monotonic) return Number.NaN;
			const isAbsolute = (view.getUint16(address + subscriptionLayout.flags, true) & absoluteTimeFlag) !== 0;
			const originNs = (isAbsolute && clocks.read(subject)) || 0n;
			return clocks.monoUsAfter(view.getBigUint64(address + subscriptionLayout.timeout, true) - originNs);
		}
		case eventTypes.read:
			return subject === descriptors.stdin ? Number.POSITIVE_INFINITY : Number.NaN;
		case eventTypes.write:
			return subject === descriptors.stdout || subject === descriptors.stderr ? 0 : Number.NaN;
		default:
			return Number.NaN;
	}
}

function readSubscription(system: System, view: DataView, address: number): Subscription {
	const userData = view.getBigUint64(address + subscriptionLayout.userData, true);
	const type = view.getUint8(address + subscriptionLayout.type);
	const deadlineUs = readDeadlineUs(system, view, address);
	if (!Number.isNaN(deadlineUs)) return { userData, type, error: errno.success, deadlineUs };
	const hasDescriptor = type === eventTypes.read || type === eventTypes.write;
	return { userData, type, error: hasDescriptor ? errno.badDescriptor : errno.invalid, deadlineUs: 0 };
}

/**
 * Before Go's runtime prints a panic, it sleeps so that other threads can stop. That sleep is skipped, which keeps the
 * panic in the step that caused it. It is the runtime's only poll that has all its arguments in one stack frame
 * (`usleep` in runtime/os_wasip1.go); those for the program's timers are on the heap.
 */
function isSleepOfGoRuntime(view: DataView, poll: PollArguments): boolean {
	return (
		poll.count === 1 &&
		view.getUint8(poll.subscriptionsAddress + subscriptionLayout.type) === eventTypes.clock &&
		view.getBigUint64(poll.subscriptionsAddress + subscriptionLayout.precision, true) === goPrecisionNs &&
		Math.abs(poll.subscriptionsAddress - poll.resultAddress) < stackFrameBytesMax &&
		Math.abs(poll.eventsAddress - poll.resultAddress) < stackFrameBytesMax
	);
}

function awaitReady(system: System, subscriptions: readonly Subscription[]): readonly Subscription[] {
	const isReady = ({ deadlineUs }: Subscription): boolean =>
		deadlineUs === Number.POSITIVE_INFINITY ? system.stdin.byteCount > 0 : deadlineUs <= system.clocks.monoUs;
	const firstDeadlineUs = subscriptions.reduce((first, { deadlineUs }) => Math.min(first, deadlineUs), Infinity);
	while (!subscriptions.some(isReady)) system.wait(firstDeadlineUs);
	return subscriptions.filter(isReady);
}

export function pollOnce(system: System, poll: PollArguments): number {
	const { count, subscriptionsAddress, eventsAddress, resultAddress } = poll;
	if (count === 0 || count > subscriptionsMax) return errno.invalid;
	system.charge(count);
	const view = system.memory.check(subscriptionsAddress, count * subscriptionLayout.bytes);
	system.memory.check(eventsAddress, count * eventLayout.bytes);
	system.memory.check(resultAddress, 4);
	const subscriptions: Subscription[] = [];
	for (let index = 0; index < count; index++)
		subscriptions.push(readSubscription(system, view, subscriptionsAddress + index * subscriptionLayout.bytes));
	const ready = isSleepOfGoRuntime(view, poll) ? subscriptions : awaitReady(system, subscriptions);
	let address = eventsAddress;
	for (const { userData, type, error } of ready) {
		for (let offset = 0; offset < eventLayout.bytes; offset += 4) view.setUint32(address + offset, 0);
		view.setBigUint64(address + eventLayout.userData, userData, true);
		view.setUint16(address + eventLayout.error, error, true);
		view.setUint8(address + eventLayout.type, type);
		if (type === eventTypes.read && error === errno.success)
			view.setUint32(address + eventLayout.byteCount, system.stdin.byteCount, true);
		address += eventLayout.bytes;
	}
	view.setUint32(resultAddress, ready.length, true);
	return errno.success;
}
