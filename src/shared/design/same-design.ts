/** Decides whether a test of one design also holds for another text. Pure. */

import { canonicalJson } from "../encoding/canonical-json.ts";
import { withoutFiles } from "../program/attached-files.ts";
import { designFileName, readCluster } from "./task.ts";

/** A lesson compares the current design with its earlier versions after every edit. */
const identities = new Map<string, string>();
const identitiesMax = 64;

const withoutPosition = ({ position: _, ...rest }: { readonly position?: unknown }): object => rest;

/** Keeps the order of nodes and links, on which a run's random choices depend. */
function readIdentity(text: string): string {
	const { isWellFormed, data, sections, topology } = readCluster(withoutFiles(text), designFileName);
	if (!isWellFormed || !topology.isComplete) return text;
	// The test takes the head's texts from the task. Any other section can get a design refused.
	const { title: _title, shows: _shows, ...others } = data;
	const content = JSON.stringify({
		...others,
		regions: sections.regions.entries.map(({ value }) => withoutPosition(value)),
		switches: sections.switches.entries.map(({ value }) => withoutPosition(value)),
		nodes: topology.nodes.map(({ plan, entry, number }) => [withoutPosition(plan), entry.value.services ?? [], number]),
		links: topology.links,
	});
	// Half-typed YAML can hold values such as `.inf`, which `canonicalJson` would refuse.
	return canonicalJson(JSON.parse(content));
}

function identityOf(text: string): string {
	const identity = identities.get(text) ?? readIdentity(text);
	if (identities.size >= identitiesMax) identities.clear();
	identities.set(text, identity);
	return identity;
}

/** Ignores positions, comments and the layout of the text. */
export const isSameDesign = (first: string, second: string): boolean =>
	first === second || identityOf(first) === identityOf(second);
