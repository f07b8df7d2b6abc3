/**
 * Decides whether the sandbox accepts a module. Our reader decides on features and sizes. V8 then checks only the
 * typing rules of the remaining instructions, on which all its versions agree.
 */
import { type ModuleLimits, moduleLimits } from "./module-limits.ts";
import { type ModuleProblem, ModuleRefusal, refuseComplexity, refuseDamaged } from "./module-problem.ts";
import { type BodyPlan, planBody } from "./plan-body.ts";
import { itemAt, type ModuleStructure, readModule } from "./read-module.ts";
import { sectionIds, writeModule } from "./wasm-binary.ts";
import { webAssembly } from "./web-assembly.ts";

export interface CheckedModule {
	readonly module: ModuleStructure;
	readonly plans: readonly BodyPlan[];
}

/** @throws ModuleRefusal */
export function checkModule(bytes: Uint8Array, limits: ModuleLimits): CheckedModule {
	const module = readModule(bytes, limits);
	let complexity = 0;
	let editCount = 0;
	const plans = module.bodies.map((body, position) => {
		const type = itemAt(module.functionTypes, module.imports.length + position, "function");
		const plan = planBody(body, type, module, limits);
		complexity += plan.complexity;
		editCount += plan.editKinds.length;
		if (complexity > limits.moduleComplexity || editCount > limits.moduleEdits) refuseComplexity();
		return plan;
	});
	// This must be the original code: once it is instrumented, an index past its globals or locals names a counter.
	const standardSections = new Map([...module.sections].filter(([id]) => id !== sectionIds.custom));
	if (!webAssembly.validate(writeModule(standardSections))) refuseDamaged("it is not valid WebAssembly");
	return { module, plans };
}

/** A module without a problem can be instrumented, compiled and instantiated. This runs none of its code. */
export function findModuleProblem(bytes: Uint8Array): ModuleProblem | undefined {
	try {
		checkModule(bytes, moduleLimits);
		return undefined;
	} catch (error) {
		if (error instanceof ModuleRefusal) return error.problem;
		throw error;
	}
}
