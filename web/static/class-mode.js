// Whether the page belongs to a class. The server of a class answers with its own file instead.
export default false;
