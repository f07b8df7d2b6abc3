/** The tables that are derived from the services' descriptors. Entry points pass them to the lower layers. */

import type { RegisteredService, ServiceDefinition } from "../core/node-api.ts";
import { mergeRoleFacts, NodeRoleResolver } from "../shared/projection/node-roles.ts";
import type { ServiceDescriptor } from "../shared/service/descriptor.ts";
import type { ServiceProfile, ServiceProfiles } from "../shared/service/profile.ts";
import { deriveServiceTables } from "../shared/service/service-tables.ts";
import * as allDescriptors from "./all-descriptors.ts";
import type * as allProfiles from "./all-profiles.ts";

type Descriptor = ServiceDescriptor<ServiceProfiles, ServiceDefinition>;

/** Has a type error that names the folder if only one of the two lists has it. */
type ListedInBoth<
	Descriptors extends Record<keyof typeof allProfiles, Descriptor>,
	Profiles extends Record<keyof Descriptors, Pick<Descriptor, "profiles">>,
> = Record<keyof Profiles, Descriptor>;

const descriptorsByFolder: ListedInBoth<typeof allDescriptors, typeof allProfiles> = allDescriptors;

/** In the order of their folders. */
export const descriptors: readonly Descriptor[] = Object.values(descriptorsByFolder);

export const serviceTables = deriveServiceTables(descriptors);

/** All services, by the name that labs use. */
export const registry: ReadonlyMap<string, RegisteredService & ServiceProfile> = serviceTables.registry;

/** The same as the window has from `profiles.ts`, which a run must not load because of the captions. */
export const serviceProfiles: readonly (ServiceProfile & { readonly name: string })[] = descriptors.flatMap(
	({ profiles }) => Object.entries(profiles).map(([name, profile]) => ({ name, ...profile })),
);

/** Identifies leaders and suspected nodes, for exports and "run until a leader". */
export const roleResolver = new NodeRoleResolver(mergeRoleFacts(serviceProfiles));
