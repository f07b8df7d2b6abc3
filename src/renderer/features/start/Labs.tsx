/** The bundled labs as searchable cards, grouped by topic. */
import { type ReactElement, useState } from "react";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { LabCard } from "./LabCard.tsx";
import { FileProblems } from "./Lessons.tsx";
import { findLabs } from "./state/finder.ts";

const labels = strings.start;
/** Path prefix of the bundled lab files. */
const labsFolder = /^resources[\\/]labs[\\/]/;

export function Labs(): ReactElement {
	const app = useApp();
	const labs = useStore(app.store, (state) => state.labs).filter(({ isOwn }) => !isOwn);
	const invalid = useStore(app.store, (state) => state.invalidLabs).filter(({ lab }) => lab === undefined);
	const [search, setSearch] = useState("");
	const matches = findLabs(labs, search);
	return (
		<section aria-labelledby="labs-title">
			<div className="section-head">
				<h2 id="labs-title">{labels.labs}</h2>
				<p>{labels.labsHint}</p>
				<input
					className="input labs-search"
					type="search"
					aria-label={labels.searchLabs}
					placeholder={labels.searchLabs}
					value={search}
					onChange={(event) => setSearch(event.target.value)}
				/>
			</div>
			<FileProblems
				summary={strings.ownLabs.invalid(invalid.map(({ file }) => file.replace(labsFolder, "")))}
				files={invalid}
			/>
			{matches.map(({ topic, labs: group }) => {
				const { title, question } = labels.topics[topic ?? "others"];
				const key = topic ?? "others";
				return (
					<section key={key} className="topic" aria-labelledby={`topic-${key}`}>
						<div className="topic-head">
							<h3 id={`topic-${key}`}>{title}</h3>
							<p>{question}</p>
						</div>
						<ul className="cards">
							{group.map((lab) => (
								<li key={lab.id}>
									<LabCard lab={lab} />
								</li>
							))}
						</ul>
					</section>
				);
			})}
			{labs.length > 0 && matches.length === 0 && <p className="soft">{labels.noLab}</p>}
		</section>
	);
}
