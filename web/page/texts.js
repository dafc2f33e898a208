// The texts of the page around the app. Those of the app itself are in assets/locales.

const LANGUAGES = ["en", "zh-Hant", "zh-Hans"];
const TEXTS = {
  title: ["podlab: a Kubernetes cluster that you may break", "podlab：可以讓你弄壞的 Kubernetes 叢集", "podlab：可以让你弄坏的 Kubernetes 集群"],
  tagline: [
    "A simulated Kubernetes cluster that you may break. It runs in this tab.",
    "一個可以讓你弄壞的模擬 Kubernetes 叢集，就在這個分頁裡執行。",
    "一个可以让你弄坏的模拟 Kubernetes 集群，就在这个标签页里运行。",
  ],
  install: ["Install", "安裝", "安装"],
  docs: ["Docs", "文件", "文档"],
  cluster: ["Cluster", "叢集", "集群"],
  search: ["Search the lessons", "搜尋課程", "搜索课程"],
  pause: ["Pause", "暫停", "暂停"],
  resume: ["Resume", "繼續", "继续"],
  rewind: ["Rewind 30 s", "倒轉 30 秒", "倒回 30 秒"],
  describe: ["Describe", "詳細資料", "详细信息"],
  logs: ["Logs", "日誌", "日志"],
  losesRequests: ["loses requests", "有請求失敗", "有请求失败"],
  solved: ["solved", "已完成", "已完成"],
  yourAnswer: ["your answer", "你的答案", "你的答案"],
  finished: ["Finished:", "已完成：", "已完成："],
  share: ["Copy a link to what you did", "複製你這次操作的連結", "复制你这次操作的链接"],
  leaveUnsaved: [
    "Leave the lesson? The other branch, or the text in the editor, will be lost.",
    "要離開這堂課嗎？另一個分支或編輯器裡的文字會遺失。",
    "要离开这堂课吗？另一个分支或编辑器里的文字会丢失。",
  ],
  textView: ["Text view", "文字檢視", "文字视图"],
  terminalView: ["Terminal view", "終端機檢視", "终端视图"],
  terminalLabel: [
    "Terminal. With a screen reader, press shift and tab twice and choose the text view.",
    "終端機。使用螢幕閱讀器時，請按兩次 shift 加 tab，選擇文字檢視。",
    "终端。使用屏幕阅读器时，请按两次 shift 加 tab，选择文字视图。",
  ],
  menu: ["Menu", "選單", "菜单"],
  theme: ["Dark or light", "深色或淺色", "深色或浅色"],
  open: ["Open a scenario or an attempt", "開啟情境檔或紀錄", "打开场景文件或记录"],
  openFolder: ["Open a folder of lessons", "開啟課程資料夾", "打开课程文件夹"],
  export: ["Export progress", "匯出進度", "导出进度"],
  import: ["Import progress", "匯入進度", "导入进度"],
  imported: ["The progress of the file was added.", "已加入檔案中的進度。", "已加入文件中的进度。"],
  licenses: ["Licences", "授權", "许可证"],
  close: ["Close", "關閉", "关闭"],
  loading: ["Loading the cluster", "正在載入叢集", "正在加载集群"],
  hint: ["Hint", "提示", "提示"],
  why: ["Why", "為什麼", "为什么"],
  fault: ["Break", "弄壞", "弄坏"],
  help: ["Help", "說明", "帮助"],
  home: ["Home", "首頁", "首页"],
  command: ["Command", "指令", "命令"],
  run: ["Run", "執行", "执行"],
  editor: ["Text to edit", "要編輯的文字", "要编辑的文字"],
  save: ["Save", "儲存", "保存"],
  cancel: ["Cancel", "取消", "取消"],
  exportAttempt: ["Export this attempt", "匯出這次的紀錄", "导出这次的记录"],
  link: ["Link to this attempt", "取得這次紀錄的連結", "取得这次记录的链接"],
  linkReady: [
    "This address shows what happened in your cluster:",
    "這個網址會重現你的叢集發生過的事：",
    "这个网址会重现你的集群发生过的事：",
  ],
  linkTooLong: [
    "This attempt is too long for a link. Export it and send the file.",
    "這次的紀錄太長，放不進連結。請匯出後傳送檔案。",
    "这次的记录太长，放不进链接。请导出后发送文件。",
  ],
  linkDamaged: [
    "This link is incomplete. Ask for it again, or for the exported file.",
    "這個連結不完整。請對方再傳一次，或改傳匯出的檔案。",
    "这个链接不完整。请对方再传一次，或改传导出的文件。",
  ],
  joinTitle: ["Join the class", "加入課堂", "加入课堂"],
  code: ["Code", "代碼", "代码"],
  firstName: ["First name", "名字", "名字"],
  join: ["Join", "加入", "加入"],
  joinNote: [
    "The teacher sees your name and what you do in the lessons. Coming from another device? Enter the code of your seat instead.",
    "老師會看到你的名字和你在課程中的操作。從另一台裝置換過來嗎？請改為輸入座位的代碼。",
    "老师会看到你的名字和你在课程中的操作。从另一台设备换过来吗？请改为输入座位的代码。",
  ],
  wrongCode: ["This is not the code of the class.", "這不是這個課堂的代碼。", "这不是这个课堂的代码。"],
  wrongSecret: [
    "The address does not have the teacher's secret of this class. Open the Teacher address that podlab has printed, or join as an attendee.",
    "這個網址裡不是這個課堂的老師密鑰。請開啟 podlab 印出的 Teacher 網址，或以學員身分加入。",
    "这个网址里不是这个课堂的老师密钥。请打开 podlab 打印的 Teacher 网址，或以学员身份加入。",
  ],
  unknownSeat: ["The class does not know your seat any more. Join it again.", "課堂裡已經沒有你的座位，請重新加入。", "课堂里已经没有你的座位，请重新加入。"],
  noLessons: ["The lessons of this site could not be loaded.", "無法載入這個網站的課程。", "无法加载这个网站的课程。"],
  noClass: ["The class cannot be reached. Try again.", "連不上課堂，請再試一次。", "连不上课堂，请再试一次。"],
  hand: ["Hand", "舉手", "举手"],
  leave: ["Leave the class", "離開課堂", "离开课堂"],
  leaveQuestion: [
    "Leave the class on this device? To come back you need the code of your seat, which the teacher can tell you.",
    "要在這台裝置上離開課堂嗎？回來時需要座位的代碼，可以問老師。",
    "要在这台设备上离开课堂吗？回来时需要座位的代码，可以问老师。",
  ],
  replace: [
    "You are in the middle of this lesson. Start it again at the instant of the link?",
    "這堂課還在進行中。要從連結指定的時間重新開始嗎？",
    "这堂课还在进行中。要从链接指定的时间重新开始吗？",
  ],
  folderTooLarge: [
    "the folder has more than 30 MB or 20,000 files, the limits of this page. Open one of its subfolders.",
    "資料夾超過本頁的上限 30 MB 或 20,000 個檔案。請開啟其中一個子資料夾。",
    "文件夹超过本页的上限 30 MB 或 20,000 个文件。请打开其中一个子文件夹。",
  ],
  tooLarge: [
    "the file is larger than 1 MB, the limit of this page.",
    "檔案超過本頁的上限 1 MB。",
    "文件超过本页的上限 1 MB。",
  ],
  notText: [
    "the file cannot be read as text. Save it as UTF-8.",
    "無法以文字讀取這個檔案。請存成 UTF-8。",
    "无法以文本读取这个文件。请保存为 UTF-8。",
  ],
  notStored: [
    "The browser refuses to store more. Export your progress before you close this tab.",
    "瀏覽器無法再儲存資料。關閉分頁前請先匯出進度。",
    "浏览器无法再保存数据。关闭标签页前请先导出进度。",
  ],
  safariForgets: [
    "Safari deletes your progress after seven days without a visit. Export it from the menu, or add this page to the Home Screen or Dock and import it there.",
    "七天沒有造訪，Safari 就會刪除你的進度。請從選單匯出，或將本頁加入主畫面或 Dock 後在那裡匯入。",
    "七天没有访问，Safari 就会删除你的进度。请从菜单导出，或将本页添加到主屏幕或程序坞后在那里导入。",
  ],
  seatFails: [
    "If you had opened a seat, its inputs are the cause. Mark it and send it a lesson; the class goes on.",
    "如果你剛才開啟了某個座位，原因就是它的操作。請標記它並派發課程；課堂會繼續進行。",
    "如果你刚才打开了某个座位，原因就是它的操作。请标记它并派发课程；课堂会继续进行。",
  ],
  notLoaded: [
    "podlab could not be loaded. Check the connection and reload the page.",
    "無法載入 podlab。請檢查連線後重新整理頁面。",
    "无法加载 podlab。请检查连接后刷新页面。",
  ],
  panic: [
    "The simulation stopped because of an error in podlab.",
    "模擬因 podlab 的錯誤而停止。",
    "模拟因 podlab 的错误而停止。",
  ],
  memory: [
    "The simulation ran out of memory; it may use 1 GB.",
    "模擬的記憶體用完了；上限是 1 GB。",
    "模拟的内存用完了；上限是 1 GB。",
  ],
  timeout: [
    "The simulation did not answer for 20 seconds and was stopped. The scenario may be too large, or endless.",
    "模擬 20 秒沒有回應，已被停止。情境可能太大，或永遠不會結束。",
    "模拟 20 秒没有响应，已被停止。场景可能太大，或永远不会结束。",
  ],
  recovered: ["Your lesson goes on where it was.", "課程會從原來的地方繼續。", "课程会从原来的地方继续。"],
  rewound: [
    "Your lesson is back as it was shortly before, with time paused.",
    "課程已回到稍早的狀態，時間暫停中。",
    "课程已回到稍早的状态，时间暂停中。",
  ],
};

/** @param {keyof TEXTS} id */
export function text(id) {
  return TEXTS[id][LANGUAGES.indexOf(document.documentElement.lang)];
}

/** @param {string} language */
export function translatePage(language = document.documentElement.lang) {
  document.documentElement.lang = language;
  for (const element of document.querySelectorAll("[data-text]")) element.textContent = text(element.dataset.text);
  for (const element of document.querySelectorAll("[data-label]")) element.ariaLabel = text(element.dataset.label);
  for (const element of document.querySelectorAll("[data-placeholder]")) element.placeholder = text(element.dataset.placeholder);
}

/** Until the module is there, which knows the learner's choice. */
export function browserLanguage() {
  try {
    const { language, script } = new Intl.Locale(navigator.language.split("@")[0]).maximize();
    return LANGUAGES.find((known) => known === `${language}-${script}`) ?? "en";
  } catch {
    // A system without a locale says "C", which is no language tag.
    return "en";
  }
}
