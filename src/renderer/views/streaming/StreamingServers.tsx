/** The server side of the streaming view: health as reported by name servers, cache statistics, and other viewers. */
import type { CSSProperties, ReactElement } from "react";
import type { AudienceState, CacheState, ServerHealth } from "../../../os/edge/view/model.ts";
import { streamingStrings as labels } from "../../../os/edge/view/strings.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { Grid } from "../parts/Grid.tsx";
import { Legend } from "../parts/Legend.tsx";
import { Section } from "../parts/Section.tsx";

const fullWidth = { "--share": 1 } as CSSProperties;

export function ServerHealthList({ servers }: { readonly servers: readonly ServerHealth[] }): ReactElement {
	return (
		<Section title={labels.health}>
			<ul className="streaming-names">
				{servers.map(({ server, isUp, healthy, unhealthy, healthyEventIndexes, unhealthyEventIndexes }) => (
					<li key={server}>
						{healthy.length > 0 && (
							<FactLink sourceEvents={healthyEventIndexes} className="view-link">
								{isUp ? (
									<Badge tone="good" icon="check" text={labels.healthy(server)} />
								) : (
									<Badge tone="warning" icon="clock" text={labels.wronglyHealthy(server)} />
								)}
							</FactLink>
						)}
						{healthy.length > 0 && <span className="soft">{labels.reportedBy(healthy.join(", "))}</span>}
						{unhealthy.length > 0 && (
							<FactLink sourceEvents={unhealthyEventIndexes} className="view-link">
								<Badge tone="bad" icon="cross" text={labels.unhealthy(server)} />
							</FactLink>
						)}
						{unhealthy.length > 0 && <span className="soft">{labels.reportedBy(unhealthy.join(", "))}</span>}
					</li>
				))}
			</ul>
		</Section>
	);
}

export function Caches({ caches }: { readonly caches: readonly CacheState[] }): ReactElement {
	const { cacheColumns } = labels;
	return (
		<Section
			title={labels.caches}
			aside={
				<Legend
					items={(["hit", "joined", "miss"] as const).map((id) => ({
						id,
						symbol: (
							<span className="streaming-hits-box is-key">
								<span className={`is-${id}`} style={fullWidth} />
							</span>
						),
						text: labels.cacheLegend[id],
					}))}
				/>
			}
		>
			<Grid
				label={labels.caches}
				isStackable
				rowHeaderTitle={cacheColumns.edge}
				columns={[
					{ id: "hits", title: cacheColumns.hits, isWide: true },
					{ id: "counts", title: cacheColumns.counts, isNumber: true },
					{ id: "usage", title: cacheColumns.usage, isNumber: true },
				]}
				rows={caches.map((cache) => ({
					id: cache.name,
					title: cache.name,
					sourceEvents: cache.eventIndex,
					...(cache.status === "up" ? {} : { variant: "dim" as const }),
					cells: {
						hits: cache.status === "up" ? <Hits cache={cache} /> : <StatusBadge status={cache.status} />,
						counts: labels.counts(cache),
						usage: cache.status === "up" ? labels.ratioText(cache.bytes / Math.max(1, cache.capacityBytes)) : "",
					},
				}))}
			/>
		</Section>
	);
}

/** A stacked bar of hits, coalesced requests and misses. */
function Hits({ cache: { hits, joined, misses, hitRatio } }: { readonly cache: CacheState }): ReactElement {
	const requests = Math.max(1, hits + joined + misses);
	const shareStyle = (count: number): CSSProperties => ({ "--share": count / requests }) as CSSProperties;
	return (
		<span className="streaming-hits">
			<span className="streaming-hits-box" aria-hidden="true">
				<span className="is-hit" style={shareStyle(hits)} />
				<span className="is-joined" style={shareStyle(joined)} />
				<span className="is-miss" style={shareStyle(misses)} />
			</span>
			<span className="number">{hitRatio === null ? labels.unused : labels.ratioText(hitRatio)}</span>
		</span>
	);
}

export function Audiences({ audiences }: { readonly audiences: readonly AudienceState[] }): ReactElement {
	return (
		<Section title={labels.audience}>
			<ul className="streaming-names">
				{audiences.map(({ name, viewers, playing, stalled, finished, stalls, eventIndex }) => (
					<li key={name}>
						<FactLink sourceEvents={eventIndex} className="view-link">
							<strong>{name}</strong>
						</FactLink>
						<span>{labels.watching(playing, viewers)}</span>
						{stalled > 0 && <Badge tone="bad" icon="pause" text={labels.stalledViewers(stalled)} />}
						{finished > 0 && <Badge tone="good" icon="check" text={labels.finished(finished)} />}
						<span className="soft">{labels.stallCount(stalls)}</span>
					</li>
				))}
			</ul>
		</Section>
	);
}
