// The texts of the page around the app. Those of the app itself are in assets/locales.

const LANGUAGES = ["en", "zh-Hant", "zh-Hans"];
const TEXTS = {
  textView: ["Text view", "文字檢視", "文字视图"],
  terminalView: ["Terminal view", "終端機檢視", "终端视图"],
  terminalLabel: [
    "Terminal. With a screen reader, press shift and tab twice and choose the text view.",
    "終端機。使用螢幕閱讀器時，請按兩次 shift 加 tab，選擇文字檢視。",
    "终端。使用屏幕阅读器时，请按两次 shift 加 tab，选择文字视图。",
  ],
  menu: ["Menu", "選單", "菜单"],
  theme: ["Dark or light", "深色或淺色", "深色或浅色"],
  open: ["Open a scenario file", "開啟情境檔", "打开场景文件"],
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
  leave: [
    "Leave this lesson? Next time it starts from the beginning.",
    "要離開這堂課嗎？下次會從頭開始。",
    "要离开这堂课吗？下次会从头开始。",
  ],
  replace: [
    "You are in the middle of this lesson. Start it again at the instant of the link?",
    "這堂課還在進行中。要從連結指定的時間重新開始嗎？",
    "这堂课还在进行中。要从链接指定的时间重新开始吗？",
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
}
