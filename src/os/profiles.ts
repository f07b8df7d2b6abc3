/** The tables that are derived from the services' profiles. The window loads it, so it imports no service's code. */
import { mergeRoleFacts, NodeRoleResolver } from "../shared/projection/node-roles.ts";
import type { ServiceProfile, ServiceProfiles } from "../shared/service/profile.ts";
import * as allProfiles from "./all-profiles.ts";

/** In the order of the registry. */
export const serviceProfiles: readonly (ServiceProfile & { readonly name: string })[] = Object.values<ServiceProfiles>(
	allProfiles,
).flatMap((profiles) => Object.entries(profiles).map(([name, profile]) => ({ name, ...profile })));

/** Identifies leaders and suspected nodes. */
export const roleResolver = new NodeRoleResolver(mergeRoleFacts(serviceProfiles));
