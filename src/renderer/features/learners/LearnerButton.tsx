/** Shows the current learner, with a menu to switch learners and manage their progress. */
import * as Menu from "@radix-ui/react-dropdown-menu";
import { ChevronDown, Users } from "lucide-react";
import type { ReactElement } from "react";
import { saveLearnerFile } from "../../app/learner-transfer.ts";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { displayName } from "./LearnerList.tsx";

const labels = strings.learner;

export function LearnerButton(): ReactElement {
	const app = useApp();
	const current = useStore(app.learners.store, (state) => state.current);
	const isInAssignment = useStore(app.store, ({ page }) => page === "assignment");
	if (current === null)
		return (
			<button type="button" className="button quiet" onClick={() => app.openDialog({ kind: "learner" })}>
				<Users aria-hidden="true" /> {labels.dialogTitle}
			</button>
		);
	const people = displayName({ learner: current });
	const finish = { label: labels.finish, perform: () => app.openDialog({ kind: "finish" }) };
	const actions = [
		{ label: labels.change, perform: () => app.openDialog({ kind: "learner", isChange: true }) },
		{ label: labels.switchLearner, perform: () => app.openDialog({ kind: "learner" }) },
		// Beside the hand-in's button, students would mistake one save for the other.
		...(isInAssignment ? [] : [{ label: labels.saveFile, perform: () => void saveLearnerFile(app, current) }]),
		{ label: labels.reset, perform: () => app.openDialog({ kind: "resetProgress" }) },
		finish,
	];
	return (
		<Menu.Root modal={false}>
			<Menu.Trigger className="button quiet learner-button" aria-label={labels.menu(people)}>
				<Users aria-hidden="true" /> <span className="learner-names">{people}</span> <ChevronDown aria-hidden="true" />
			</Menu.Trigger>
			<Menu.Portal>
				<Menu.Content className="menu" align="end" collisionPadding={8}>
					{/* On a learning platform, the account decides who is working. */}
					{(app.learners.isRestricted ? [finish] : actions).map(({ label, perform }) => (
						<Menu.Item key={label} className="menu-item" onSelect={perform}>
							{label}
						</Menu.Item>
					))}
				</Menu.Content>
			</Menu.Portal>
		</Menu.Root>
	);
}
