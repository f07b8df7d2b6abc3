/**
 * Divides the test files into shards of at most about ten minutes on two cores, and selects the files of a run.
 * `npm test` runs `fast`. `.ci/run` adds the gate's shards, so the remaining shards complete a full run.
 */
import { isSlow, type TestFile } from "./test-files.ts";

const isInGate = (path: string): boolean => path.includes(".gate.test.");

export const needsOtherProgram = ({ loads }: TestFile): boolean => loads.has("test/support/other-programs.ts");
const dependsOnDepth = ({ loads }: TestFile): boolean => loads.has("test/support/depth.ts");

type Filter = (file: TestFile) => boolean;

function matching(...patterns: readonly RegExp[]): Filter {
	return ({ path }) => patterns.some((pattern) => pattern.test(path));
}

/** The unit tests, the rules of the architecture, every lab, released files, and the main path in a browser. */
const isInFirstTest = matching(
	/^(src|test\/architecture)\//,
	/^test\/simulator\/labs\/all-labs\./,
	/^test\/hosts\/released-files\./,
	/^test\/browser\/e2e\/main-path\./,
);

/** A file belongs to the first shard that accepts it. */
const shards: { readonly [name: string]: Filter } = {
	fast: (file) => !isSlow(file.path) && isInFirstTest(file),
	"gate-fast": ({ path }) => !isSlow(path),
	"gate-browser": ({ path }) => isInGate(path) && path.startsWith("test/browser/"),
	"gate-node": ({ path }) => isInGate(path),
	"gate-desktop": matching(/^test\/desktop\//),
	"other-programs": needsOtherProgram,
	packages: matching(/^test\/(architecture|\w+\/install)\//, /^test\/browser\/e2e\/(help|start)/),
	lessons: matching(/^test\/browser\/e2e\/.*(lesson|class-view|walkthrough)/),
	"window-a-m": matching(/^test\/browser\/window\/[a-m]/),
	"window-n-z": matching(/^test\/browser\/window\//),
	e2e: matching(/^test\/browser\//),
	hosts: matching(/^(test\/hosts|src\/main)\//),
	"programs-and-teaching": matching(/^test\/(programs|teaching)\//),
	simulator: matching(/^(test\/simulator|src)\//),
};

export const shardNames: readonly string[] = Object.keys(shards);

export interface Selection {
	/** Only the files that depend on depth, because the others would run exactly as in a full run. */
	readonly isDeep: boolean;
	/** Empty for all shards. */
	readonly shards: readonly string[];
}

/** @returns the paths of the selected files */
export function selectFiles(files: readonly TestFile[], selection: Selection): readonly string[] {
	const isInShards = (file: TestFile): boolean => {
		const shard = shardNames.find((name) => shards[name]?.(file));
		return selection.shards.length === 0 || selection.shards.some((name) => name === shard);
	};
	return files
		.filter((file) => isInShards(file) && (!selection.isDeep || dependsOnDepth(file)))
		.map(({ path }) => path);
}
