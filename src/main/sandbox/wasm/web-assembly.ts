/** The part of the WebAssembly API that the sandbox needs. Node's type declarations lack it. */

/** Can be sent to another thread. */
export type CompiledModule = object;

export interface ModuleMemory {
	/** Replaced whenever the memory grows. */
	readonly buffer: ArrayBuffer;
	grow(pageCount: number): void;
}

export interface WebAssemblyApi {
	readonly validate: (bytes: Uint8Array) => boolean;
	readonly Module: new (bytes: Uint8Array) => CompiledModule;
	readonly Memory: new (pages: { readonly initial: number; readonly maximum: number }) => ModuleMemory;
	readonly Instance: new (
		module: CompiledModule,
		imports: object,
	) => { readonly exports: { readonly [name: string]: unknown } };
	readonly RuntimeError: new (message: string) => Error;
	readonly SuspendError?: new (message: string) => Error;
}

declare const WebAssembly: WebAssemblyApi;

export const webAssembly: WebAssemblyApi = WebAssembly;
