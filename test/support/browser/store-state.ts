interface Observable<State> {
	get(): State;
	subscribe(listener: () => void): () => void;
}

/** Resolves with the state as soon as it satisfies the predicate. */
export function untilState<State>(store: Observable<State>, predicate: (state: State) => boolean): Promise<State> {
	return new Promise((resolve) => {
		const check = (): void => {
			if (!predicate(store.get())) return;
			unsubscribe();
			resolve(store.get());
		};
		const unsubscribe = store.subscribe(check);
		check();
	});
}
