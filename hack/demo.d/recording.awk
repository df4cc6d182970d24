# Turns the output of hack/demo into an animated SVG, line by line and with shorter pauses. A viewer without animation shows the end.
# Each line of input has its time in milliseconds, a tab, and the text.
BEGIN {
  FS = "\t"
  longest_pause = 1500
  most_characters = 132
  height = 18
  pause_before = 400
}

{
  text = substr($0, length($1) + 2)
  pause = NR == 1 ? 0 : $1 - last
  last = $1
  shown += pause > longest_pause ? longest_pause : pause
  if (text == "" && NR == 1) next
  if (length(text) > most_characters) text = substr(text, 1, most_characters - 1) "…"
  kind = text ~ /^ *[0-9]+ s  / ? "step" : text ~ /PROVED|"missing":0/ ? "good" : text ~ /Refused|nothing was touched/ ? "refused" : "detail"
  gsub(/&/, "\\&amp;", text)
  gsub(/</, "\\&lt;", text)
  count++
  lines[count] = sprintf("<text class=\"%s\" x=\"14\" y=\"%d\" style=\"animation-delay:%.1fs\">%s</text>", kind, 14 + count * height, (pause_before + shown) / 1000, text)
}

END {
  tall = 28 + (count + 1) * height
  printf "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"1090\" height=\"%d\" viewBox=\"0 0 1090 %d\" role=\"img\" xml:space=\"preserve\">\n", tall, tall
  print "<title>A recording of hack/demo: two backups, two verified restores, and two refused snapshots</title>"
  print "<style>"
  print "text{font:13px ui-monospace,SFMono-Regular,Menlo,Consolas,monospace;white-space:pre;fill:#c9d1d9;animation:come .2s both}"
  print ".step{fill:#79c0ff;font-weight:bold}.good{fill:#7ee787}.refused{fill:#ffa657}"
  print "@keyframes come{from{opacity:0}to{opacity:1}}"
  print "@media (prefers-reduced-motion:reduce){text{animation:none}}"
  print "</style>"
  printf "<rect width=\"1090\" height=\"%d\" rx=\"8\" fill=\"#0d1117\"/>\n", tall
  for (i = 1; i <= count; i++) print lines[i]
  print "</svg>"
}
