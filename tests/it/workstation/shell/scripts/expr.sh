### sums
expr 1 + 2 '*' 3; expr '(' 1 + 2 ')' '*' 3; expr -7 / 2; expr -5 % 3; expr 3 - 3; echo $?
### comparisons of numbers and of texts
expr a = a; expr a = b; echo $?; expr 10 '>' 9; expr 1 = 01; expr abc '<' abd; expr b '>=' a; expr a != b
### one or the other
expr '' '|' b; expr 0 '|' 5; expr a '&' b; expr a '&' 0; echo $?
### patterns
expr abc : 'a\(.\)'; expr abc : 'x\(.\)'; echo $?; expr abc : 'ab'; expr abc : x; expr /a/b/c : '.*/\(.*\)'; expr match abc 'a.'
### pieces of texts
expr length abc; expr substr hello 2 3; expr index hello lo; expr substr hello 0 3; echo $?
### what cannot be computed
expr 5 / 0; echo $?
### what is no number (not busybox)
expr a + 1; echo $?
### what makes no sense (not busybox)
expr; expr 1 +; expr 1 2; expr '(' 1; expr '(' 1 2 ')'; expr 1 + ')'; echo $?; expr + length; expr 9223372036854775807 + 1
