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
slip-syntax = { slip-at } The YAML cannot be parsed from this point. Check the indentation, colons and quotes of this line and the one above.
slip-tab = { slip-at } YAML must be indented with spaces, not tabs.
slip-space-after = { slip-at } A space must follow the "{ $sign }".
slip-colon = { slip-at } A colon must follow "{ $name }".
slip-unpaired = { slip-at } A { $sign } is missing.
slip-stray = { slip-at } The "{ $sign }" at the end does not belong there.
slip-stray-line = { slip-at } This line is not valid YAML. A comment must begin with "#".
slip-inner-space = { slip-at } A colon inside a value must not be followed by a space.
slip-key-above = { slip-at } The line "{ $name }:" is missing above this one.
slip-comma = { slip-at } A comma is missing between two items.
slip-wide-sign = { slip-at } This line contains { $sign }, a lookalike of an ASCII character that YAML requires.
slip-special-value = { slip-at } This value needs quotes, because it contains a special YAML character.
slip-own-line = { slip-at } The content of "{ $name }" must start on its own line.
slip-separator = { slip-at } Two objects must be separated by a "---" line.
slip-object-lost = { slip-at } A "---" line is missing above this one. YAML reads the two objects as one, so { $object } is never created.
slip-key-twice = { slip-at } "{ $name }" already appears on line { $other }. YAML keeps only the last value, so the first is lost.
slip-indent = { slip-at } "{ $name }" belongs under "{ $parent }". { slip-spaces }
slip-indent-top = { slip-at } "{ $name }" belongs at the top level. { slip-spaces }
slip-no-dash = { slip-at } "{ $parent }" is a list, so each of its items begins with a dash.
slip-extra-dash = { slip-at } A dash starts a new list item, but "{ $name }" does not start one.
slip-unknown-field = { slip-at } There is no field "{ $name }" here. "kubectl explain { $path }" lists the fields.
slip-misspelt-field = { slip-at } The field is called "{ $meant }", not "{ $name }".
slip-misplaced = { slip-at } "{ $name }" belongs in { $parent }.
slip-extra-level = { slip-at } There is no field "{ $name }" here. Move its contents up one level.
slip-name-and-value = { slip-at } Write each item of this list with the keys "name" and "value".
slip-missing = { slip-at } "{ $name }" is required here, and is missing or empty.
slip-type = { slip-at } "{ $name }" takes { slip-wanted }, but YAML reads this as { slip-found }.
slip-unquoted = { slip-at } "{ $name }" takes text. Without quotes, YAML reads this as { slip-found }.
slip-quantity = { slip-at } "{ $value }" is not a quantity. Write sizes like 128Mi or 1Gi, and CPUs like 2 or 500m.
slip-base64 = { slip-at } The value of "{ $name }" must be base64-encoded. A Secret takes plain text under "stringData".
slip-kind = { slip-at } This apiVersion does not define the kind "{ $kind }". "kubectl api-resources" lists the kinds.
slip-misspelt = { slip-at } The spelling is "{ $meant }", not "{ $value }".
slip-version = { slip-at } The kind { $kind } needs "apiVersion: { $served }".
slip-choice = { slip-at } "{ $name }" must be one of: { $choices }.
slip-name = { slip-at } "{ $value }" is not allowed here. Use lowercase letters, digits and "-".
slip-twin = { slip-at } "{ $name }" must match line { $other }. Change one of the two.
slip-invalid = { slip-at } The API does not accept "{ $name }". { $problem }
slip-then-replace = { $object } exists and cannot be changed in this way. To recreate it, first run "{ $command }". Anything that it runs or stores is lost.
slip-then-unknown = The manifest then parses, but the cluster does not serve this kind yet.
slip-then-refused = The manifest is then valid, but the cluster rejects it for another reason: { $message }
