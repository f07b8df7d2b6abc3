/** The search and the order of the marking table. The answer panel follows them too. */
import { useEffect, useEffectEvent } from "react";
import type { StudentResult } from "../../../teaching/marking/class-results.ts";
import { type TableView, useTableView } from "../../parts/TableView.tsx";
import type { Marking, MarkingState } from "./state/marking.ts";
import { studentTable } from "./state/student-table.ts";

export function useStudentTable(marking: Marking, { results, open }: MarkingState): TableView<StudentResult> {
	const view = useTableView(studentTable(results), marking.tableView);
	const { scope, query, sort, order } = view;
	useEffect(() => {
		marking.tableView = { scope, query, sort, order };
	}, [marking, scope, query, sort, order]);
	const revealRow = useEffectEvent((id: string | undefined) => {
		if (query !== "" && !view.rows.some(({ student }) => student.id === id)) view.search("");
	});
	// A button such as "Show the next" can open a student whom the search hides.
	useEffect(() => revealRow(open?.student), [open?.student]);
	return view;
}
