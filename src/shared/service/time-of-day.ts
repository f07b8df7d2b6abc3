/** Decides from a node's services whether a jump of its clock can have an effect. Pure. */
import type { NodePlan } from "../plan/plan.ts";
import type { ServiceProfile } from "./profile.ts";

type NamedProfile = Pick<ServiceProfile, "readsTimeOfDay"> & { readonly name: string };

/** An unknown service may read it too. */
export function mayReadTimeOfDay({ services }: NodePlan, profiles: readonly NamedProfile[]): boolean {
	return services.some(({ service, config }) => {
		const { readsTimeOfDay = true } = profiles.find(({ name }) => name === service) ?? {};
		return typeof readsTimeOfDay === "boolean" ? readsTimeOfDay : readsTimeOfDay(config);
	});
}
