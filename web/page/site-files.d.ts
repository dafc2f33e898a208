// The scripts that stay files of their own, since the build or the server of a class writes them.

declare module "site:class-mode.js" {
  const isClass: boolean;
  export default isClass;
}

declare module "site:module-file.js" {
  const file: { name: string; bytes: number };
  export default file;
}

declare module "*.css";

/** The version of the module, which the bundler fills in. */
declare const PODLAB_VERSION: string;
