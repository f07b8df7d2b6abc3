/** The Services tab: one of the views of the lab's services. */
import { type ReactElement, useMemo } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Scroll } from "../../../parts/Scroll.tsx";
import { strings } from "../../../strings.ts";
import { viewsForPlan } from "../../../views/registry.ts";
import { ServiceViewHost } from "./ServiceViewHost.tsx";

export function ServicesTab(): ReactElement {
	const { plan, panels } = useRun();
	const services = useMemo(() => viewsForPlan(plan), [plan]);
	const title = useRunState((state) => state.serviceView);
	const service = services.find((each) => each.title === title) ?? services[0];
	if (service === undefined) return <p className="empty">{strings.services.none}</p>;
	return (
		<div className="switched-view">
			<fieldset className="segmented" aria-label={strings.tabs.names.services}>
				{services.map((each) => (
					<button
						key={each.title}
						type="button"
						aria-pressed={each === service}
						onClick={() => panels.showService(each.title)}
					>
						{each.title}
					</button>
				))}
			</fieldset>
			<Scroll key={service.title} label={service.title} className="service-view scroll">
				<ServiceViewHost view={service} />
			</Scroll>
		</div>
	);
}
