/** A map that forgets its oldest entries, so that narrators stay bounded whatever keys a log has. Pure. */

const entriesMax = 4_096;

export class RecentMap<Key, Value> extends Map<Key, Value> {
	override set(key: Key, value: Value): this {
		super.set(key, value);
		if (this.size <= entriesMax) return this;
		// Half at once, because finding the oldest key gets slower with each deleted one.
		for (const oldKey of [...this.keys()].slice(0, entriesMax / 2)) this.delete(oldKey);
		return this;
	}
}
