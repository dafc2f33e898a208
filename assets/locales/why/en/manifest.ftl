# Slips in a manifest.

slip-at = { $file }, line { $line }:
slip-wanted = { $wanted ->
    [fields] entries of the form "key: value"
    [list] a list
    [number] a whole number without quotes
    [truth] true or false without quotes
   *[text] a single value
  }
slip-found = { $found ->
    [fields] keys with values
    [list] a list
    [number] a number
    [truth] true or false
   *[text] text
  }
slip-spaces = Indent it by { $spaces } spaces, not { $found }{ $lines ->
    [0] {"."}
    [1] , and move the next line with it.
   *[other] , and move the next { $lines } lines with it.
  }
slip-syntax = { slip-at } YAML cannot be read from here on. Check the indentation, colons and quotes of this line and the one above.
slip-tab = { slip-at } YAML is indented with plain spaces, never with a tab.
slip-space-after = { slip-at } A space has to follow the "{ $sign }".
slip-colon = { slip-at } A colon has to follow "{ $name }".
slip-unpaired = { slip-at } A { $sign } is missing.
slip-stray = { slip-at } The "{ $sign }" at the end does not belong there.
slip-stray-line = { slip-at } This line is no YAML. A comment would begin with "#".
slip-inner-space = { slip-at } A colon inside a value must not be followed by a space.
slip-key-above = { slip-at } The line "{ $name }:" is missing above this one.
slip-comma = { slip-at } A comma is missing between two items.
slip-wide-sign = { slip-at } A sign in this line only looks like the plain one that YAML needs.
slip-special-value = { slip-at } This value needs quotes, because a sign in it means something to YAML.
slip-own-line = { slip-at } What stands under "{ $name }" needs a line of its own.
slip-separator = { slip-at } A line "---" has to stand between two objects.
slip-object-lost = { slip-at } A line "---" is missing above this one. YAML reads the two objects as one, so { $object } is never created.
slip-key-twice = { slip-at } "{ $name }" already stands in line { $other }. YAML keeps only the last value, so the first is lost.
slip-indent = { slip-at } "{ $name }" belongs under "{ $parent }". { slip-spaces }
slip-indent-top = { slip-at } "{ $name }" belongs at the top level. { slip-spaces }
slip-no-dash = { slip-at } "{ $parent }" is a list, so each of its items begins with a dash.
slip-extra-dash = { slip-at } A dash begins a new item of a list, and "{ $name }" does not begin one.
slip-unknown-field = { slip-at } There is no field "{ $name }" here. "kubectl explain { $path }" lists the fields.
slip-misspelt-field = { slip-at } The field is called "{ $meant }", not "{ $name }".
slip-misplaced = { slip-at } "{ $name }" belongs in { $parent }.
slip-extra-level = { slip-at } There is no "{ $name }" here. What stands under it belongs one level further out.
slip-name-and-value = { slip-at } Each item of this list has a "name" and a "value".
slip-missing = { slip-at } "{ $name }" is required here, and is missing or empty.
slip-type = { slip-at } "{ $name }" takes { slip-wanted }, but YAML reads this as { slip-found }.
slip-unquoted = { slip-at } "{ $name }" takes text. Without quotes, YAML reads this as { slip-found }.
slip-quantity = { slip-at } "{ $value }" is not a quantity. Write sizes like 128Mi or 1Gi, and CPUs like 2 or 500m.
slip-base64 = { slip-at } The value of "{ $name }" has to be in base64. A Secret takes plain text under "stringData".
slip-kind = { slip-at } This apiVersion has no kind "{ $kind }". "kubectl api-resources" lists the kinds.
slip-misspelt = { slip-at } It is written "{ $meant }", not "{ $value }".
slip-version = { slip-at } The kind { $kind } needs "apiVersion: { $served }".
slip-choice = { slip-at } "{ $name }" has to be one of these: { $choices }.
slip-name = { slip-at } "{ $value }" is not allowed here. Use small letters, digits and "-".
slip-twin = { slip-at } "{ $name }" has to agree with line { $other }. Change one of the two.
slip-invalid = { slip-at } The API does not accept "{ $name }". { $problem }
slip-then-replace = { $object } exists and cannot be changed in this way. To create it anew, first run "{ $command }", which loses what it runs or stores.
slip-then-unknown = Then the text can be read, but the cluster does not have this kind yet.
slip-then-refused = Then the text is right, but the cluster has another objection: { $message }
