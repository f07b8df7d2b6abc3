/** The seed and the added faults of the workbench's run, which Save keeps. */
import * as Menu from "@radix-ui/react-dropdown-menu";
import { ChevronDown, Dices, X } from "lucide-react";
import type { ReactElement } from "react";
import { useRun, useRunState } from "../../parts/context.ts";
import { IconButton } from "../../parts/IconButton.tsx";
import { NoWrapUnits } from "../../parts/NoWrapUnits.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { useWorkbench } from "./context.ts";
import { faultText } from "./state/fault-text.ts";

const labels = strings.workbench;
const noFaults: readonly string[] = [];

export function ScenarioRow(): ReactElement {
	const workbench = useWorkbench();
	const { plan } = useRun();
	const seed = useRunState((state) => state.run.seed);
	const faults = useStore(workbench.runs.store, ({ run }) => run?.inputs.scenario.faults ?? noFaults);
	const level = useStore(workbench.runs.store, ({ run }) => run?.inputs.scenario.level?.title);
	const isReduced = useStore(workbench.runs.store, ({ run }) => run?.inputs.scenario.reduced !== undefined);
	const keep = (kept: readonly string[]) => () => void workbench.changeScenario({ faults: kept });
	return (
		<div className="workbench-scenario">
			<span className="number">{labels.seed(seed)}</span>
			<IconButton
				icon={Dices}
				label={labels.nextSeed}
				hasTooltip
				onClick={() => void workbench.changeScenario({ seed: seed + 1 })}
			/>
			<Menu.Root modal={false}>
				<Menu.Trigger className="button quiet">
					{labels.faults.count(faults.length)} <ChevronDown size={16} aria-hidden="true" />
				</Menu.Trigger>
				<Menu.Portal>
					<Menu.Content className="menu workbench-faults" align="start" collisionPadding={8}>
						{faults.map((line, index) => (
							<Menu.Item
								// biome-ignore lint/suspicious/noArrayIndexKey: a line can occur twice
								key={index}
								className="menu-item"
								aria-label={labels.faults.remove(faultText(line, plan))}
								onSelect={keep(faults.toSpliced(index, 1))}
							>
								<X size={16} aria-hidden="true" />{" "}
								<span>
									<NoWrapUnits text={faultText(line, plan)} />
								</span>
							</Menu.Item>
						))}
						{faults.length > 0 && <Menu.Separator className="menu-line" />}
						<Menu.Item
							className="menu-item"
							aria-disabled={faults.length === 0}
							onSelect={faults.length === 0 ? () => {} : keep([])}
						>
							{faults.length === 0 ? labels.faults.none : labels.faults.removeAll}
						</Menu.Item>
					</Menu.Content>
				</Menu.Portal>
			</Menu.Root>
			{isReduced && (
				<button
					type="button"
					className="button quiet"
					title={labels.faults.leaveReduced}
					onClick={() => void workbench.changeScenario({ reduced: undefined })}
				>
					{labels.faults.reduced} <X size={16} aria-hidden="true" />
				</button>
			)}
			{level !== undefined && (
				<button
					type="button"
					className="button quiet"
					title={labels.faults.leaveLevel}
					onClick={() => void workbench.changeScenario({ level: undefined })}
				>
					{labels.faults.level(level)} <X size={16} aria-hidden="true" />
				</button>
			)}
		</div>
	);
}
