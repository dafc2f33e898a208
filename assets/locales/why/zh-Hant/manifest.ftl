slip-at = { $file } 第 { $line } 行：
slip-wanted = { $wanted ->
    [fields] 「鍵: 值」形式的項目
    [list] 清單
    [number] 不加引號的整數
    [truth] 不加引號的布林值
   *[text] 單一的值
  }
slip-found = { $found ->
    [fields] 鍵值對
    [list] 清單
    [number] 數字
    [truth] 布林值
   *[text] 文字
  }
slip-spaces = 請縮排 { $spaces } 個空格，而不是 { $found } 個{ $lines ->
    [0] 。
   *[other] ，後面 { $lines } 行也一起移動。
  }
slip-syntax = { slip-at }從這裡起無法解析為 YAML。請檢查這一行和上一行的縮排、冒號和引號。
slip-tab = { slip-at }YAML 只能用一般空格縮排，不能用 Tab。
slip-space-after = { slip-at }「{ $sign }」後面必須有一個空格。
slip-colon = { slip-at }「{ $name }」後面必須有冒號。
slip-unpaired = { slip-at }少了一個 { $sign }。
slip-stray = { slip-at }行尾多了一個「{ $sign }」。
slip-stray-line = { slip-at }這一行不是 YAML。註解要以「#」開頭。
slip-inner-space = { slip-at }值裡面的冒號後面不能有空格。
slip-key-above = { slip-at }這一行上面少了一行「{ $name }:」。
slip-comma = { slip-at }兩個項目之間少了逗號。
slip-wide-sign = { slip-at }這一行有全形或排版符號（{ $sign }），YAML 需要半形符號。
slip-special-value = { slip-at }這個值含有 YAML 的特殊符號，必須加引號。
slip-own-line = { slip-at }「{ $name }」底下的內容必須另起一行。
slip-separator = { slip-at }兩個物件之間必須有一行「---」。
slip-object-lost = { slip-at }這一行上方少了一行「---」。YAML 把兩個物件讀成一個，所以 { $object } 根本不會被建立。
slip-key-twice = { slip-at }「{ $name }」在第 { $other } 行已經寫過。YAML 只保留最後一個值，前一個會遺失。
slip-indent = { slip-at }「{ $name }」屬於「{ $parent }」。{ slip-spaces }
slip-indent-top = { slip-at }「{ $name }」屬於最外層。{ slip-spaces }
slip-no-dash = { slip-at }「{ $parent }」是清單，每個項目都要以短橫線開頭。
slip-extra-dash = { slip-at }短橫線表示清單中新的項目，而「{ $name }」不是新的項目。
slip-unknown-field = { slip-at }這裡沒有「{ $name }」欄位。「kubectl explain { $path }」會列出所有欄位。
slip-misspelt-field = { slip-at }這個欄位叫「{ $meant }」，不是「{ $name }」。
slip-misplaced = { slip-at }「{ $name }」應該放在 { $parent } 裡。
slip-extra-level = { slip-at }這裡沒有「{ $name }」這一層，它底下的內容應該往外移一層。
slip-name-and-value = { slip-at }這個清單的每個項目都由「name」和「value」組成。
slip-missing = { slip-at }這裡必須有「{ $name }」，但它不存在或是空的。
slip-type = { slip-at }「{ $name }」需要{ slip-wanted }，但 YAML 把這裡讀成了{ slip-found }。
slip-unquoted = { slip-at }「{ $name }」需要文字。不加引號時，YAML 會把它讀成{ slip-found }。
slip-quantity = { slip-at }「{ $value }」不是有效的數量。容量寫成 128Mi 或 1Gi，CPU 寫成 2 或 500m。
slip-base64 = { slip-at }「{ $name }」的值必須是 base64。Secret 的明文要寫在「stringData」底下。
slip-kind = { slip-at }這個 apiVersion 沒有「{ $kind }」類型。「kubectl api-resources」會列出所有類型。
slip-misspelt = { slip-at }應該寫成「{ $meant }」，不是「{ $value }」。
slip-version = { slip-at }{ $kind } 需要「apiVersion: { $served }」。
slip-choice = { slip-at }「{ $name }」必須是下列其中之一：{ $choices }。
slip-name = { slip-at }這裡不能用「{ $value }」。請使用小寫字母、數字和「-」。
slip-twin = { slip-at }「{ $name }」必須與第 { $other } 行一致，請修改其中一處。
slip-invalid = { slip-at }API 不接受「{ $name }」。{ $problem }
slip-then-replace = { $object } 已存在，不能這樣修改。要重新建立，請先執行「{ $command }」，它執行或儲存的內容會遺失。
slip-then-unknown = 這樣文字就能解析了，但叢集還沒有這種類型。
slip-then-refused = 這樣文字就對了，但叢集還會因另一個原因拒絕：{ $message }
