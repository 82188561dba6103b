/**
 * Replaces `compression/libraries.ts` of `@chronik/common` in the build. That module loads its library by name at run
 * time, which an application's bundler cannot follow.
 */
// @ts-expect-error The package has no type declarations.
import snappyLibrary from "snappyjs";

export const snappyJs = () => snappyLibrary;
