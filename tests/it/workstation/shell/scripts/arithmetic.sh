### precedence
echo $((1+2*3)) $(((1+2)*3)) $((10-2-3)) $((2*3%4)) $((7/2)) $((-7/2)) $((-7%3))
### comparisons and logic
echo $((1<2)) $((2<=1)) $((1==1)) $((1!=1)) $((1&&0)) $((1||0)) $((!5)) $((!0))
### bits
echo $((5&3)) $((5|3)) $((5^3)) $((~5)) $((1<<4)) $((256>>4))
### the question mark
n=5; echo $((n>3?10:20)) $((n<3?10:n<6?15:20))
### assignments
i=1; echo $((i=i+1)) $i; : $((i+=5)); echo $i; : $((i*=2, 1)) 2>/dev/null; echo $i
### assignments of every kind
i=12; : $((i-=2)); : $((i*=3)); : $((i/=4)); : $((i%=5)); : $((i<<=3)); : $((i|=1)); echo $i
### numbers in other bases
echo $((0x1f)) $((010)) $((0xFF + 1))
### a variable with and without its dollar
x=4; echo $((x*x)) $(($x*$x)) $((${x}0 + 1)) $((nope + 1))
### blanks and line ends
echo $(( 1 +
2 ))
### division by zero
echo $((1/0)); echo on
### the branch not taken is not calculated
echo $((0 && 1/0)) $((1 || 1/0)) $((1 ? 2 : 1/0))
### an operand is missing
echo $((1 +)); echo on
### two numbers next to each other
echo $((1 2)); echo on
### a number that is none
x=abc; echo $((x)); echo on
### steps
i=5; echo $((i++)) $((++i)) $i
### powers
echo $((2**10))
### a comma
echo $((1,2))
### nothing at all
echo $(())
### an octal number with an eight
echo $((08)); echo on
### a loop that counts
i=0; while [ $i -lt 5 ]; do i=$((i+1)); done; echo $i
### the largest number
echo $((9223372036854775807)) $((9223372036854775807+1))
### a missing half
echo $((1?2)); echo on
### parentheses that do not close are another matter
echo $(( (1+2)*(3+4) ))
