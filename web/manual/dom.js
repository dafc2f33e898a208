// Makes elements. Texts only ever become text nodes.

/**
 * @param {string} tag
 * @param {object} properties
 * @param {...(Node | string)} children
 */
export function create(tag, properties = {}, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}
