/** A course's Mark: one table of its students by its assignments. */
import { Download, LoaderCircle } from "lucide-react";
import { type ReactElement, useCallback, useState } from "react";
import { describeLateRule } from "../../../teaching/marking/rules.ts";
import type { TermColumn } from "../../../teaching/marking/term-table.ts";
import { useApp } from "../../parts/context.ts";
import { Menu, MenuItem } from "../../parts/Menu.tsx";
import { NoticeRows } from "../../parts/Notices.tsx";
import { TableSearch } from "../../parts/TableView.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { useRefresh } from "../../parts/use-refresh.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { ClassDialog } from "./ClassDialog.tsx";
import { Term, type TermView } from "./state/term.ts";
import { TermTable, useTermView } from "./TermTable.tsx";
import { TermWarnings } from "./TermWarnings.tsx";
import "./term.css";

const labels = strings.term;
const formats = ["xlsx", "csv"] as const;

export function TermScreen({ course }: { readonly course: string }): ReactElement {
	const app = useApp();
	const [term] = useState(() => new Term(app, course));
	const { view, isLoaded } = useStore(term.store, (state) => state);
	useRefresh(useCallback(() => term.refresh(), [term]));
	return (
		<div className="screen">
			<TopBar back={{ label: strings.teacher.title, onClick: () => app.goHome("teacher") }} title={labels.title} />
			<main className="term" tabIndex={-1} aria-busy={!isLoaded}>
				<NoticeRows />
				{!isLoaded && <p role="status">{labels.loading}</p>}
				{view !== null && <LoadedTerm term={term} view={view} />}
			</main>
		</div>
	);
}

interface TermProps {
	readonly term: Term;
	readonly view: TermView;
}

function LoadedTerm({ term, view: { title, settings, table } }: TermProps): ReactElement {
	const app = useApp();
	const [isEditingClass, setEditingClass] = useState(false);
	const { rows, columns } = table;
	const tableView = useTermView(rows, columns);
	const finalCount = rows.filter(({ total }) => total?.isFinal === true).length;
	const withoutZeroRule = columns.filter(
		(column, index) => !column.givesZeroForMissing && rows.some(({ cells }) => cells[index]?.state === "missing"),
	);
	const openMarking = (assignment: string): Promise<void> =>
		app.teaching.request("mark", assignment, { fromCourse: term.course });
	const mark = (assignment: string): void => void app.attempt(openMarking(assignment));
	const checkFiles = async (assignment: string): Promise<void> => {
		await openMarking(assignment);
		// The teacher may have to look at changes of the assignment first.
		if (app.state.page === "marking") app.openDialog({ kind: "reconciliation" });
	};
	return (
		<>
			<div className="term-head">
				<div>
					<h2>{title || strings.coursePlan.untitled}</h2>
					<p className="soft" role="status">
						{rows.length === 0 ? labels.noStudents : labels.counts(rows.length, finalCount)}{" "}
						{describeLateRule(settings.lateRule).join(" ")}
					</p>
				</div>
				<button type="button" className="button" onClick={() => setEditingClass(true)}>
					{labels.classDialog.open}
				</button>
				{rows.length > 0 && (
					<Menu
						className="button"
						hasChevron={false}
						button={
							<>
								<Download aria-hidden="true" /> {labels.save}
							</>
						}
					>
						{formats.map((format) => (
							<MenuItem
								key={format}
								label={labels.formats[format]}
								onSelect={() => void app.attempt(term.save(format))}
							/>
						))}
					</Menu>
				)}
			</div>
			<ColumnNotes term={term} columns={columns} />
			<TermWarnings table={table} onCheckFiles={(assignment) => void app.attempt(checkFiles(assignment))} />
			{rows.length > 0 && <TableSearch view={tableView} label={labels.search} />}
			{rows.length + columns.length > 0 && <TermTable columns={columns} view={tableView} onMark={mark} />}
			{columns.length > 0 && finalCount < rows.length && (
				<small className="soft">
					{labels.finalHint} {withoutZeroRule.length > 0 && labels.zeroHint(withoutZeroRule.map(({ title }) => title))}
				</small>
			)}
			{isEditingClass && <ClassDialog term={term} settings={settings} onClose={() => setEditingClass(false)} />}
		</>
	);
}

function ColumnNotes({
	term,
	columns,
}: {
	readonly term: Term;
	readonly columns: readonly TermColumn[];
}): ReactElement {
	const app = useApp();
	const isMarking = useStore(term.store, (state) => state.isMarking);
	const titlesOf = (wanted: TermColumn["state"]): readonly string[] =>
		columns.flatMap(({ state, title }) => (state === wanted ? title : []));
	const [anonymous, outdated] = [titlesOf("anonymous"), titlesOf("outdated")];
	return (
		<>
			{columns.length === 0 && <p>{labels.noAssignments}</p>}
			{anonymous.length > 0 && <p className="soft">{labels.anonymous(anonymous)}</p>}
			{isMarking && (
				<p role="status">
					<LoaderCircle className="turning" aria-hidden="true" /> {labels.marking}
				</p>
			)}
			{!isMarking && outdated.length > 0 && (
				<p>
					{labels.outdated(outdated)}{" "}
					<button type="button" className="button" onClick={() => void app.attempt(term.markOutdated())}>
						{labels.markAgain}
					</button>
				</p>
			)}
		</>
	);
}
