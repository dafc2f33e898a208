slip-at = { $file } 第 { $line } 行：
slip-wanted = { $wanted ->
    [fields] “键: 值”形式的条目
    [list] 列表
    [number] 不带引号的整数
    [truth] 不带引号的布尔值
   *[text] 单个值
  }
slip-found = { $found ->
    [fields] 键值对
    [list] 列表
    [number] 数字
    [truth] 布尔值
   *[text] 文本
  }
slip-spaces = 请缩进 { $spaces } 个空格，而不是 { $found } 个{ $lines ->
    [0] 。
   *[other] ，后面 { $lines } 行也一起移动。
  }
slip-syntax = { slip-at }从这里起无法解析为 YAML。请检查这一行和上一行的缩进、冒号和引号。
slip-tab = { slip-at }YAML 只能用普通空格缩进，不能用制表符。
slip-space-after = { slip-at }“{ $sign }”后面必须有一个空格。
slip-colon = { slip-at }“{ $name }”后面必须有冒号。
slip-unpaired = { slip-at }少了一个 { $sign }。
slip-stray = { slip-at }行尾多了一个“{ $sign }”。
slip-stray-line = { slip-at }这一行不是 YAML。注释要以“#”开头。
slip-inner-space = { slip-at }值里面的冒号后面不能有空格。
slip-key-above = { slip-at }这一行上面少了一行“{ $name }:”。
slip-comma = { slip-at }两项之间少了逗号。
slip-wide-sign = { slip-at }这一行有全角或排版符号（{ $sign }），YAML 需要半角符号。
slip-special-value = { slip-at }这个值含有 YAML 的特殊符号，必须加引号。
slip-own-line = { slip-at }“{ $name }”下的内容必须另起一行。
slip-separator = { slip-at }两个对象之间必须有一行“---”。
slip-object-lost = { slip-at }这一行上面缺少一行“---”。YAML 把两个对象读成了一个，所以 { $object } 根本不会被创建。
slip-key-twice = { slip-at }“{ $name }”在第 { $other } 行已经写过。YAML 只保留最后一个值，前一个会丢失。
slip-indent = { slip-at }“{ $name }”属于“{ $parent }”。{ slip-spaces }
slip-indent-top = { slip-at }“{ $name }”属于最外层。{ slip-spaces }
slip-no-dash = { slip-at }“{ $parent }”是列表，每一项都要以短横线开头。
slip-extra-dash = { slip-at }短横线表示列表中新的一项，而“{ $name }”不是新的一项。
slip-unknown-field = { slip-at }这里没有“{ $name }”字段。“kubectl explain { $path }”会列出所有字段。
slip-misspelt-field = { slip-at }这个字段叫“{ $meant }”，不是“{ $name }”。
slip-misplaced = { slip-at }“{ $name }”应该放在 { $parent } 里。
slip-extra-level = { slip-at }这里没有“{ $name }”这一层，它下面的内容应该往外移一层。
slip-name-and-value = { slip-at }这个列表的每一项都由“name”和“value”组成。
slip-missing = { slip-at }这里必须有“{ $name }”，但它缺失或为空。
slip-type = { slip-at }“{ $name }”需要{ slip-wanted }，但 YAML 把这里读成了{ slip-found }。
slip-unquoted = { slip-at }“{ $name }”需要文本。不加引号时，YAML 会把它读成{ slip-found }。
slip-quantity = { slip-at }“{ $value }”不是有效的数量。容量写成 128Mi 或 1Gi，CPU 写成 2 或 500m。
slip-base64 = { slip-at }“{ $name }”的值必须是 base64。Secret 的明文要写在“stringData”下。
slip-kind = { slip-at }这个 apiVersion 没有“{ $kind }”类型。“kubectl api-resources”会列出所有类型。
slip-misspelt = { slip-at }应该写成“{ $meant }”，不是“{ $value }”。
slip-version = { slip-at }{ $kind } 需要“apiVersion: { $served }”。
slip-choice = { slip-at }“{ $name }”必须是以下之一：{ $choices }。
slip-name = { slip-at }这里不能用“{ $value }”。请使用小写字母、数字和“-”。
slip-twin = { slip-at }“{ $name }”必须与第 { $other } 行一致，请修改其中一处。
slip-invalid = { slip-at }API 不接受“{ $name }”。{ $problem }
slip-then-replace = { $object } 已存在，不能这样修改。要重新创建，请先运行“{ $command }”，它运行或保存的内容会丢失。
slip-then-unknown = 这样文本就能解析了，但集群还没有这种类型。
slip-then-refused = 这样文本就对了，但集群还会因另一个原因拒绝：{ $message }
