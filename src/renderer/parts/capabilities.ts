/** Hooks that ask what the lab service's host can do. */
import { type Capability, describeUnmetNeeds } from "../../contract/capabilities.ts";
import { useStore } from "../state/store.ts";
import { useApp } from "./context.ts";

export const useCapability = (name: Capability): boolean =>
	useStore(useApp().store, ({ lacks }) => !lacks.includes(name));

/** @returns a sentence that says where to find what the host lacks; null if it lacks none of `needs` */
export const useUnmetNeeds = (subject: string, needs: readonly Capability[]): string | null =>
	useStore(useApp().store, ({ lacks }) => describeUnmetNeeds(subject, { needs, lacks }));
