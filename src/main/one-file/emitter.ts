/** The part of Node's `EventEmitter` that threads and their ports use. */

export class Emitter<Events> {
	readonly #listeners: { [Name in keyof Events]?: Set<(value: Events[Name]) => void> } = {};

	on<Name extends keyof Events>(event: Name, listener: (value: Events[Name]) => void): this {
		this.#listeners[event] = new Set(this.#listeners[event]).add(listener);
		return this;
	}

	once<Name extends keyof Events>(event: Name, listener: (value: Events[Name]) => void): this {
		const onFirst = (value: Events[Name]): void => {
			this.#listeners[event]?.delete(onFirst);
			listener(value);
		};
		return this.on(event, onFirst);
	}

	emit<Name extends keyof Events>(event: Name, value: Events[Name]): void {
		for (const listener of this.#listeners[event] ?? []) listener(value);
	}
}
