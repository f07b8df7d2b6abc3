/** Counts the work of sandboxes in fuel, so that a limit on it gives the same result on every computer. */
import type { SandboxResult } from "../../core/sandbox/sandbox-api.ts";
import {
	installedEngines,
	type ModuleEngine,
	type OpenSandbox,
	type ProcessEngine,
	type SandboxEngine,
	type SandboxEngines,
} from "../../core/sandbox/sandbox-engine.ts";

/** A peek copies the sandbox's memory, which takes about as long as this many instructions. */
const copying = { fuel: 200_000, bytesPerFuel: 32 };

export class MeteredEngines implements SandboxEngines {
	usedFuel = 0;

	javascript(): SandboxEngine {
		return { open: (scripts, options) => this.#meter(installedEngines.javascript().open(scripts, options)) };
	}

	python(): SandboxEngine {
		return { open: (scripts, options) => this.#meter(installedEngines.python().open(scripts, options)) };
	}

	module(): ModuleEngine {
		return { open: (module, options) => this.#meter(installedEngines.module().open(module, options)) };
	}

	/** Only the programs of nodes are metered. */
	process(): ProcessEngine {
		return installedEngines.process();
	}

	#meter(sandbox: OpenSandbox): OpenSandbox {
		const charge = (result: SandboxResult, surchargeFuel = 0): SandboxResult => {
			this.usedFuel += (result.fuel ?? 0) + surchargeFuel;
			return result;
		};
		return {
			call: (input) => charge(sandbox.call(input)),
			peek(input) {
				const result = sandbox.peek(input);
				return charge(result, copying.fuel + (result.memoryBytes ?? 0) / copying.bytesPerFuel);
			},
			close: () => sandbox.close(),
		};
	}
}
