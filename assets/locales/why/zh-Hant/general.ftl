missing = { $object } 不存在。
deleted = { $object } 已被刪除。
near-name = 有一個 { $object }，名稱幾乎一樣。
other-namespace = 命名空間 { $namespace } 裡有 { $object }，但名稱只會在引用它的那個命名空間裡尋找。
finalizers = { $object } 已被刪除，但要等這些 finalizer 移除後才會消失：{ $finalizers }。
remove-finalizers = 讓負責移除 finalizer 的控制器恢復運作。如果沒有這個控制器，就自己移除；它本該清理的東西會留下來。
condition = { $object } 的條件 { $condition } 不成立：{ $message }
nothing-wrong = podlab 沒有發現 { $object } 有問題。對這種資源，它只檢查 conditions 和 finalizers。
only-time = 不需要修改任何東西，再等一下就好。
other-side = { $state ->
    [set] 如果那是有意的，錯誤就在另一端：{ $object } 的 { $path } 是 { $value }
    [absent] 如果那是有意的，錯誤就在另一端：{ $object } 沒有 { $path }。
   *[unseen] 如果那是有意的，錯誤就在另一端，也就是 { $object } 的 { $path }。
}
origin-line = 這個值寫在 { $file } 的第 { $line } 行。
origin-place = 它應該寫在 { $file } 的第 { $line } 行附近。
custom-no-operator = 沒有任何程式處理 { $object }。它沒有 status，也沒有任何執行中的 Pod 有權列出 { $kind } 類型的物件。
custom-stand-in = 沒有任何程式處理 { $object }。它的 operator 應該是 { $operator }，但 podlab 只用替身程式代替那個映像檔，而替身不會呼叫 API。
custom-install-operator = 安裝這種資源的 operator。CustomResourceDefinition 只是讓 API 能儲存這些物件。
loses-placeholder = 這個值只是佔位用的。容器能用它啟動，但要有真正的值才能正常工作。
loses-read-only-root = 這會放棄一項保護：入侵者將能改動容器裡的程式。
loses-user = 這會放棄一項保護：容器將以映像檔的使用者執行，而那通常是 root。
loses-capabilities = 這會放棄一項保護：容器會拿回所有預設的 capability，而不只是它需要的那一個。
loses-pod-security = 這會讓命名空間裡的每個 Pod 都失去一項保護。
loses-budget = 這等於放棄這個預算的用意：唯一的 Pod 將可被驅逐，期間應用程式會中斷。
loses-replicas = 這會放棄容量：負載將由更少的 Pod 承擔。
loses-placement = 這會放棄一條關於 Pod 放在哪裡的規則，而當初寫它是有原因的。
loses-taint = 這會放棄一項保護：任何 Pod 都將能排程到那個節點上。
loses-webhook = 這會放棄一項保護：請求將不經 webhook 檢查就通過。
loses-separation = 那個 Secret 屬於 { $workload }。只有在兩者本來就該用同一組憑證時才使用它。
loses-clean-up = 這會跳過 finalizer 所代表的清理工作。
loses-quota = 這會提高這個命名空間能佔用的資源，需要配額的擁有者同意。
loses-version = 這個標籤存在，但未必是你想要的版本。
loses-data = 新的 PVC 是空的。如果應用程式原本有資料，這不會把資料找回來。
stand-in = podlab 無法執行映像檔 { $image } 中的程式，所以由替身代替執行。替身會通過所有探測，但這不代表真正的程式也會。
limit-of-podlab = { $container } 的最後一句話來自 podlab，而不是程式；程式在真正的叢集上很可能沒有問題：{ $remark }
