/** Lesson drawings that add one thing to the cluster: a server's executions, a cache's version, or the keys of shards. */
import type { ReactElement } from "react";
import { keyPlaced } from "../../../os/balancer/fact-names.ts";
import { cacheStrings, type Lookups } from "../../../os/cache/view/strings.ts";
import { versionCached, versionPublished, versionServed } from "../../../os/edge/fact-names.ts";
import { queueChanged } from "../../../os/web-server/fact-names.ts";
import { captionEach, plain } from "../../../shared/view/captions.ts";
import { listMembers, selectMemoryFacts } from "../../../shared/view/members.ts";
import { ClusterWithTable } from "../drawing/ClusterWithTable.tsx";
import { SummarisedCluster } from "../drawing/SummarisedDrawing.tsx";
import { type LogQuery, useLogQuery } from "../drawing/use-log-query.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import type { DrawingProps } from "../service-view.ts";
import { readCachedVersions, readShards } from "./drawing-model.ts";
import { webStrings as labels } from "./lesson-strings.ts";
import "./web-drawings.css";

const queueFacts = [queueChanged];
const cacheFacts = [versionPublished, versionCached];
const shardFacts = [keyPlaced];

/** Every answer of an edge server is a hit or a miss, even an error. Its own counts are up to half a second old. */
const lookupsQuery: LogQuery<Lookups> = {
	refreshIntervalMs: 250,
	isExactWhilePaused: true,
	async read(run, toUs, signal) {
		if (toUs === 0) return undefined;
		const expressions = [`facts ${versionServed} with did=hit`, `facts ${versionServed}`, "errors of edge.serve"];
		const reply = await run.queryLog("log.chart", { fromUs: 0, toUs, points: 1, expressions }, signal);
		if (reply === undefined) return undefined;
		const [hits = 0, served = 0, failed = 0] = reply.series.map(({ numbers }) => numbers[0] ?? 0);
		return { hits, misses: served - hits + failed };
	},
};

export function QueueDrawing(props: DrawingProps): ReactElement {
	const viewProps = useViewProps(props.run, queueFacts);
	const queues = selectMemoryFacts(viewProps, queueChanged);
	const byNode = captionEach(listMembers(viewProps, "web-server"), ({ node }) =>
		plain(labels.executions(queues.find((entry) => entry.node === node)?.value.executed ?? 0)),
	);
	return <SummarisedCluster {...props} captions={{ byNode, visitorsTitle: labels.calls }} />;
}

export function EdgeCacheDrawing(props: DrawingProps): ReactElement {
	const lookups = useLogQuery(props.run, lookupsQuery);
	const { captions, summary } = readCachedVersions(useViewProps(props.run, cacheFacts));
	return (
		<SummarisedCluster {...props} captions={captions}>
			<span>{summary}</span>
			{lookups !== undefined && <b>{cacheStrings.lookups(lookups)}</b>}
		</SummarisedCluster>
	);
}

export function ShardsDrawing(props: DrawingProps): ReactElement {
	const shards = readShards(useViewProps(props.run, shardFacts));
	const byNode = captionEach(shards, ({ keys }) => plain(labels.keys(keys.length)));
	return (
		<ClusterWithTable {...props} captions={{ byNode }} title={labels.shards} columns={labels.shardColumns}>
			{shards.map(({ name, isAlive, keys }) => (
				<tr key={name} className="shard">
					<th scope="row">{isAlive ? name : labels.down(name)}</th>
					<td>
						{keys.map(({ key, from }) => (
							<span key={key} className={from === null ? "shard-key" : "shard-key is-moved"}>
								{key} {from !== null && <small>{labels.moved(from)}</small>}
							</span>
						))}
					</td>
				</tr>
			))}
		</ClusterWithTable>
	);
}
