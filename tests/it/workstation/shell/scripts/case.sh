### the first branch that fits
case abc in x|a*) echo m;; *) echo n;; esac
### nothing fits
case abc in x) echo m;; esac; echo $?
### characters and ranges
for x in a 5 Z - ''; do case $x in [a-z]) echo lower;; [0-9]) echo digit;; [!a-z]) echo other;; '') echo empty;; esac; done
### an opening parenthesis
case a in (a) echo 1;; (b|c) echo 2;; esac
### patterns from variables
p='a*'; case abc in $p) echo yes;; esac; case abc in "$p") echo no;; *) echo quoted;; esac
### the last branch without its end
case a in a) echo x
esac
### an empty branch
case a in a) ;; *) echo n;; esac; echo $?
### case in case
case a in a) case b in b) echo ab;; esac;; esac
### the status is that of the last command
case a in a) false;; esac; echo $?
### named classes
case 5 in [[:digit:]]) echo d;; esac; case x in [[:alpha:]]) echo a;; esac; case ' ' in [[:space:]]) echo s;; esac
### a question mark and an escaped star
case ab in ??) echo two;; esac; case '*' in \*) echo star;; esac; case x in \*) echo no;; *) echo x;; esac
### falling through
case a in a) echo 1;& b) echo 2;; c) echo 3;; esac
### esac as a word
case esac in (esac) echo e;; esac
### a newline before in
case a
in
a) echo ok
;;
esac
