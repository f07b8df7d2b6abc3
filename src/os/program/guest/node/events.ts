/** `node:events`. */
import { type Callback, requireFunction } from "../errors.ts";
import { inspect } from "../format.ts";

type EventName = string | symbol;

interface Registration {
	readonly listener: Callback;
	readonly isOnce: boolean;
}

export class EventEmitter {
	/** The arrays are replaced, never changed, so a listener may add or remove listeners during `emit`. */
	readonly #registrations = new Map<EventName, readonly Registration[]>();

	/** Lets a stream start when it gets its first reader. */
	protected onListenerAdded(_name: EventName): void {}

	#add(name: EventName, listener: unknown, { isOnce = false, isFirst = false }): this {
		const added = { listener: requireFunction(listener, `the listener for ${inspect(name)}`), isOnce };
		const others = this.#registrations.get(name) ?? [];
		this.#registrations.set(name, isFirst ? [added, ...others] : [...others, added]);
		this.onListenerAdded(name);
		return this;
	}

	#remove(name: EventName, removed: Registration | undefined): this {
		const rest = this.#registrations.get(name)?.filter((registration) => registration !== removed) ?? [];
		if (rest.length === 0) this.#registrations.delete(name);
		else this.#registrations.set(name, rest);
		return this;
	}

	on(name: EventName, listener: unknown): this {
		return this.#add(name, listener, {});
	}

	addListener(name: EventName, listener: unknown): this {
		return this.#add(name, listener, {});
	}

	once(name: EventName, listener: unknown): this {
		return this.#add(name, listener, { isOnce: true });
	}

	prependListener(name: EventName, listener: unknown): this {
		return this.#add(name, listener, { isFirst: true });
	}

	off(name: EventName, listener: unknown): this {
		return this.removeListener(name, listener);
	}

	removeListener(name: EventName, listener: unknown): this {
		const last = this.#registrations.get(name)?.findLast((registration) => registration.listener === listener);
		return this.#remove(name, last);
	}

	removeAllListeners(name?: EventName): this {
		if (name === undefined) this.#registrations.clear();
		else this.#registrations.delete(name);
		return this;
	}

	emit(name: EventName, ...values: unknown[]): boolean {
		const registrations = this.#registrations.get(name);
		if (registrations === undefined) {
			if (name === "error")
				throw values[0] instanceof Error ? values[0] : new Error(`Unhandled error: ${inspect(values[0])}`);
			return false;
		}
		for (const registration of registrations) {
			if (registration.isOnce) this.#remove(name, registration);
			Reflect.apply(registration.listener, this, values);
		}
		return true;
	}

	listeners(name: EventName): Callback[] {
		return this.#registrations.get(name)?.map(({ listener }) => listener) ?? [];
	}

	listenerCount(name: EventName): number {
		return this.#registrations.get(name)?.length ?? 0;
	}

	eventNames(): EventName[] {
		return [...this.#registrations.keys()];
	}

	setMaxListeners(): this {
		return this;
	}
}

/** Buffers the events from now on for `for await`, until the emitter emits `close`. */
export function iterateEvents<Item>(
	emitter: EventEmitter,
	name: EventName,
	toItem: (values: unknown[]) => Item,
): AsyncIterableIterator<Item> {
	const items: Item[] = [];
	const readers: ((result: IteratorResult<Item>) => void)[] = [];
	const done = { done: true, value: undefined } as const;
	let isClosed = false;
	const onEvent = (...values: unknown[]): void => {
		const reader = readers.shift();
		if (reader === undefined) items.push(toItem(values));
		else reader({ done: false, value: toItem(values) });
	};
	const close = (): void => {
		isClosed = true;
		emitter.off(name, onEvent).off("close", close);
		for (const reader of readers.splice(0)) reader(done);
	};
	emitter.on(name, onEvent).on("close", close);
	return {
		next(): Promise<IteratorResult<Item>> {
			if (items.length > 0) return Promise.resolve({ done: false, value: items.shift() as Item });
			return isClosed ? Promise.resolve(done) : new Promise((resolve) => readers.push(resolve));
		},
		return(): Promise<IteratorResult<Item>> {
			close();
			return Promise.resolve(done);
		},
		[Symbol.asyncIterator]() {
			return this;
		},
	};
}

export const eventsModule = Object.assign(EventEmitter, {
	EventEmitter,
	once: (emitter: EventEmitter, name: EventName): Promise<unknown[]> =>
		new Promise((resolve) => emitter.once(name, (...values: unknown[]) => resolve(values))),
	on: (emitter: EventEmitter, name: EventName): AsyncIterableIterator<unknown[]> =>
		iterateEvents(emitter, name, (values) => values),
});
